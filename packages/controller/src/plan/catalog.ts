import {
  type Catalog,
  type Declared,
  type HostName,
  type InstanceId,
  type RunId,
  type Sha256,
  secretsIn,
} from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { kinds } from '@rolecall/resources';
import type { z } from 'zod';
import type { BlobGrants, Needs } from '../contract/hub.ts';
import type { Services } from '../contract/services.ts';
import { withAuthority } from '../enroll/service-certificate.ts';
import { ControllerError } from '../error.ts';
import { NO_PACKS, type Packs } from '../packs/bring.ts';
import { canonical } from '../site/canonical.ts';
import { withImageId } from './images.ts';
import { forAgent, refuseUnknown } from './older-agents.ts';
import { withPackages } from './packages.ts';

/** A catalog that is stored, and granted to its host. */
export interface StoredCatalog {
  readonly catalog: Sha256;
  readonly secrets: readonly string[];
}

/** Whose catalog it is. */
export interface Addressee {
  readonly host: HostName;
  readonly instance: InstanceId;
  /** The site that declares it; what is only for a moment has none. */
  readonly site?: string;
  /** Names that the instance had before. */
  readonly formerly?: readonly InstanceId[];
  /** Of what is staged: the catalog of the change that follows. */
  readonly prepares?: Sha256 | null;
}

/** What the controller reads of a kind's declaration. */
interface AnyKind {
  readonly params: z.ZodObject;
  readonly blobs?: (params: never) => readonly string[];
  readonly fromController?: (params: never) => { readonly sha256: string; readonly params: object } | undefined;
}

const kindOf = (name: string): AnyKind | undefined =>
  (kinds as unknown as Readonly<Record<string, AnyKind | undefined>>)[name];

/** Checks what a role declared by the schemas of its kinds, and makes its host's catalog of it. The same declarations give the same bytes. */
function catalogOf(
  services: Services,
  { host, instance, site, formerly = [], prepares }: Addressee,
  declared: readonly Declared[],
  packs: Packs,
): Catalog {
  const revision = services.hub.revisionOf(host);
  for (const one of declared) refuseUnknown(host, revision, one);
  const resources = withAuthority(
    withPackages(services, site, declared).map((one) =>
      withImageId(services.blobs, nearest(services.blobs, forAgent(revision, checked(one, packs)))),
    ),
    services.serviceCa,
  ) as Catalog['resources'];
  const names = secretsIn(JSON.stringify(resources));
  services.scope?.checkSecrets(host, names);
  services.scope?.checkCertificates(host, resources);
  services.scope?.checkArtifacts(host, needsOf(services.blobs, { instance, resources }).named);
  const versions = [...services.secrets.versions(names)] as Catalog['secrets'];
  return {
    schema: 'rolecall/catalog/1',
    instance,
    formerly: [...formerly],
    undo: null,
    resources,
    ...(prepares ? { prepares } : {}),
    secrets: versions,
  };
}

/** Stores the catalog of what is declared for a host. @throws ControllerError for what is wrong with it */
export function storeCatalog(
  services: Services,
  addressee: Addressee,
  declared: readonly Declared[],
  packs: Packs = NO_PACKS,
): StoredCatalog {
  const catalog = catalogOf(services, addressee, declared, packs);
  return { catalog: store(services.blobs, addressee.host, catalog), secrets: namesIn(catalog) };
}

/** The same in one commit with those of other hosts. */
export async function storeCatalogTogether(
  services: Services,
  addressee: Addressee,
  declared: readonly Declared[],
  packs: Packs,
): Promise<StoredCatalog> {
  const { blobs } = services;
  const catalog = catalogOf(services, addressee, declared, packs);
  const stored = await blobs.putCatalogTogether(addressee.host, bytesOf(catalog), needsOf(blobs, catalog));
  return { catalog: stored, secrets: namesIn(catalog) };
}

const namesIn = ({ secrets }: Catalog): readonly string[] => secrets.map(({ name }) => name);
const bytesOf = (catalog: Catalog): Uint8Array => Buffer.from(canonical(catalog));
const store = (blobs: BlobGrants, host: HostName, catalog: Catalog): Sha256 =>
  blobs.putCatalog(host, bytesOf(catalog), needsOf(blobs, catalog));

/** Stores a catalog that also says what passes from its instance to others of its host. */
export function storePassingOn(
  blobs: BlobGrants,
  host: HostName,
  catalog: Sha256,
  elsewhere: NonNullable<Catalog['elsewhere']>,
): Sha256 {
  const bytes = blobs.get(catalog);
  if (bytes === undefined) throw new Error(`the catalog ${catalog} was stored a moment ago, and is not there`);
  const plain = JSON.parse(Buffer.from(bytes).toString('utf8')) as Catalog;
  return store(blobs, host, { ...plain, elsewhere });
}

/** Stores what puts back what stood on a host before a run changed it. */
export function storeUndo(services: Services, { host, instance }: Addressee, undo: RunId): StoredCatalog {
  const nothing = { formerly: [], resources: [], secrets: [] };
  const catalog = store(services.blobs, host, { schema: 'rolecall/catalog/1', instance, undo, ...nothing });
  return { catalog, secrets: [] };
}

/** What the host has to fetch for a catalog. What is not there is said before anything is done. @throws ControllerError `no_artifact` */
export function needsOf(blobs: BlobGrants, { instance, resources }: Pick<Catalog, 'instance' | 'resources'>): Needs {
  const named = resources.flatMap((resource) => blobsOf(blobs, resource));
  return {
    named,
    use: partsOfInstance(instance).use,
    granted: [...resources.flatMap(({ pack }) => pack ?? []), ...named],
  };
}

function blobsOf(
  blobs: BlobGrants,
  { kind, key, params, source: at }: Catalog['resources'][number],
): readonly Sha256[] {
  const needed = (kindOf(kind)?.blobs?.(params as never) ?? []) as readonly Sha256[];
  const missing = needed.find((hash) => !blobs.has(hash));
  if (missing === undefined) return needed;
  const otherwise = kind === 'artifact' ? '   (or give the resource a `url`)' : '';
  throw new ControllerError('no_artifact', `${kind} ${key}: the controller has nothing with the checksum ${missing}`, {
    at,
    hint: `store it with: controller artifacts add FILE${otherwise}`,
  });
}

/** What the controller has is fetched from there, wherever else it could be had. */
function nearest<R extends Declared>(blobs: BlobGrants, resource: R): R {
  const kept = kindOf(resource.kind)?.fromController?.(resource.params as never);
  if (kept === undefined || !blobs.has(kept.sha256 as Sha256)) return resource;
  return { ...resource, params: kept.params as Declared['params'] };
}

/** A kind that a role brings was checked where it was declared, and is checked again on the host by its own pack. */
function brought(resource: Declared, packs: Packs): Catalog['resources'][number] {
  const pack = packs.get(resource.kind);
  if (pack !== undefined) return { ...resource, pack };
  throw new ControllerError('unknown_kind', `no role of this site brings the kind ${resource.kind}`, {
    at: resource.source,
    hint: 'name it in `kinds` of the role that declares it',
  });
}

/** An unchanged site answers each plan with the same objects, and nobody changes them. */
const checkedBefore = new WeakMap<Declared, Declared>();

function checked(resource: Declared, packs: Packs): Catalog['resources'][number] {
  if (resource.kind.includes('.')) return brought(resource, packs);
  const known = checkedBefore.get(resource) ?? checkedByKind(resource);
  checkedBefore.set(resource, known);
  return known;
}

function checkedByKind(resource: Declared): Declared {
  const kind = kindOf(resource.kind);
  if (kind === undefined) {
    throw new ControllerError('unknown_kind', `there is no kind "${resource.kind}"`, { at: resource.source });
  }
  const parsed = kind.params.safeParse(resource.params);
  if (parsed.success) return { ...resource, params: parsed.data as Declared['params'] };
  const issue = parsed.error.issues[0];
  const where = issue === undefined || issue.path.length === 0 ? '' : `${issue.path.join('.')}: `;
  throw new ControllerError(
    'bad_resource',
    `${resource.kind} ${resource.key}: ${where}${issue?.message ?? 'not valid'}`,
    {
      at: resource.source,
    },
  );
}
