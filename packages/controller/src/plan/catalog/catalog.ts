import {
  type Catalog,
  type Declared,
  type HostName,
  type InstanceId,
  type RunId,
  SERVICES_AUTHORITY,
  type Sha256,
} from '@rolecall/protocol';
import { compileWhenHot } from '@rolecall/protocol/compile-when-hot';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { kinds } from '@rolecall/resources';
import type { z } from 'zod';
import { withAuthority } from '../../agents/enroll/service-certificate.ts';
import { NO_PACKS, type Packs } from '../../agents/packs/site-packs.ts';
import { findAsync, flatMapAsync } from '../../async-arrays.ts';
import type { BlobGrants, Needs } from '../../contract/hub.ts';
import type { Services } from '../../contract/services.ts';
import { withImageId } from './images.ts';
import { forAgent, refuseUnknown } from './older-agents.ts';
import { withPackages } from './packages.ts';
import { catalogText, secretsInResources, textOf } from './shared-resources.ts';

/** A catalog that has been stored and granted to its host. */
export interface StoredCatalog {
  readonly catalog: Sha256;
  readonly secrets: readonly string[];
}

/** The instance that a catalog is for. */
export interface CatalogTarget {
  readonly host: HostName;
  readonly instance: InstanceId;
  /** The declaring site. Omitted for transient catalogs. */
  readonly site?: string;
  /** Previous names of the instance. */
  readonly formerly?: readonly InstanceId[];
  /** For a staging catalog: the catalog of the change that it prepares. */
  readonly prepares?: Sha256 | null;
}

/** The parts of a kind's declaration that the controller uses. */
interface AnyKind {
  readonly params: z.ZodObject;
  readonly blobs?: (params: never) => readonly string[];
  readonly fromController?: (params: never) => { readonly sha256: string; readonly params: object } | undefined;
}

const kindOf = (name: string): AnyKind | undefined =>
  (kinds as unknown as Readonly<Record<string, AnyKind | undefined>>)[name];

/** An index entry of PostgreSQL has at most 2,704 bytes. The host's report about a longer key could never be stored. */
const MAX_INDEXED_KEY_BYTES = 2_000;

function refuseLongKey({ kind, key, source }: Declared): void {
  if (Buffer.byteLength(key) <= MAX_INDEXED_KEY_BYTES) return;
  const message = `${kind} ${key.slice(0, 60)}…: with PostgreSQL, a key can have at most ${MAX_INDEXED_KEY_BYTES} bytes`;
  throw new ControllerError('too_large', message, { at: source, hint: 'Use a shorter name or path.' });
}

/**
 * Validates a role's resources against the schemas of their kinds, and builds the host's catalog. The result is
 * deterministic.
 */
async function catalogOf(
  services: Services,
  { host, instance, site, formerly = [], prepares }: CatalogTarget,
  declared: readonly Declared[],
  packs: Packs,
): Promise<Catalog> {
  const revision = services.hub.revisionOf(host);
  for (const resource of declared) refuseUnknown(host, revision, resource);
  if (services.database.dialect === 'postgres') for (const resource of declared) refuseLongKey(resource);
  const resolved: Declared[] = [];
  // One at a time, so that the first invalid resource is the one reported.
  for (const resource of await withPackages(services, site, declared)) {
    const supported = forAgent(revision, checked(resource, packs));
    if (services.omitsUploads && blobsIn(supported).length > 0) continue;
    resolved.push(await withImageId(services.blobs, await preferController(services.blobs, supported)));
  }
  const resources = resolved.map((resource) =>
    textOf(resource).includes(SERVICES_AUTHORITY) ? withAuthority(resource, services.serviceCa) : resource,
  );
  const names = secretsInResources(resources);
  await services.scope?.checkSecrets(host, names);
  await services.scope?.checkCertificates(host, resources);
  await services.scope?.checkArtifacts(host, (await needsOf(services.blobs, { instance, resources })).named);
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

/**
 * Builds and stores a host's catalog.
 * @throws ControllerError if a resource is invalid
 */
export async function storeCatalog(
  services: Services,
  addressee: CatalogTarget,
  declared: readonly Declared[],
  packs: Packs = NO_PACKS,
): Promise<StoredCatalog> {
  const catalog = await catalogOf(services, addressee, declared, packs);
  return { catalog: await store(services.blobs, addressee.host, catalog), secrets: namesIn(catalog) };
}

/** Like `storeCatalog`, but batched into one commit with other hosts' writes. */
export async function storeCatalogTogether(
  services: Services,
  addressee: CatalogTarget,
  declared: readonly Declared[],
  packs: Packs,
): Promise<StoredCatalog> {
  const { blobs } = services;
  const catalog = await catalogOf(services, addressee, declared, packs);
  const stored = await blobs.putCatalogTogether(addressee.host, bytesOf(catalog), await needsOf(blobs, catalog));
  return { catalog: stored, secrets: namesIn(catalog) };
}

const namesIn = ({ secrets }: Catalog): readonly string[] => secrets.map(({ name }) => name);
const bytesOf = (catalog: Catalog): Uint8Array => Buffer.from(catalogText(catalog));
const store = async (blobs: BlobGrants, host: HostName, catalog: Catalog): Promise<Sha256> =>
  blobs.putCatalog(host, bytesOf(catalog), await needsOf(blobs, catalog));

/** Stores a copy of a catalog that also lists the resources that move to other instances on the same host. */
export async function storePassingOn(
  blobs: BlobGrants,
  host: HostName,
  catalog: Sha256,
  elsewhere: NonNullable<Catalog['elsewhere']>,
): Promise<Sha256> {
  const bytes = await blobs.get(catalog);
  if (bytes === undefined) throw new Error(`catalog ${catalog} is missing right after being stored`);
  const plain = JSON.parse(Buffer.from(bytes).toString('utf8')) as Catalog;
  return store(blobs, host, { ...plain, elsewhere });
}

/** Stores a catalog that restores a host to its state before a run. */
export async function storeUndo(
  services: Services,
  { host, instance }: CatalogTarget,
  undo: RunId,
): Promise<StoredCatalog> {
  const empty = { formerly: [], resources: [], secrets: [] };
  const catalog = await store(services.blobs, host, { schema: 'rolecall/catalog/1', instance, undo, ...empty });
  return { catalog, secrets: [] };
}

/**
 * Returns the blobs that a host must download for a catalog. Missing blobs are reported here, before anything is
 * changed.
 * @throws ControllerError `no_artifact`
 */
export async function needsOf(
  blobs: BlobGrants,
  { instance, resources }: Pick<Catalog, 'instance' | 'resources'>,
): Promise<Needs> {
  const withBlobs = resources.filter((resource) => blobsIn(resource).length > 0);
  const named = await flatMapAsync(withBlobs, async (resource) => requireBlobs(blobs, resource));
  return {
    named,
    use: partsOfInstance(instance).use,
    granted: [...resources.flatMap(({ pack }) => pack ?? []), ...named],
  };
}

const blobsIn = ({ kind, params }: Catalog['resources'][number]): readonly Sha256[] =>
  (kindOf(kind)?.blobs?.(params as never) ?? []) as readonly Sha256[];

async function requireBlobs(blobs: BlobGrants, resource: Catalog['resources'][number]): Promise<readonly Sha256[]> {
  const { kind, key, source: at } = resource;
  const needed = blobsIn(resource);
  const missing = await findAsync(needed, async (hash) => !(await blobs.has(hash)));
  if (missing === undefined) return needed;
  const alternative = kind === 'artifact' ? ' (or give the resource a `url`)' : '';
  throw new ControllerError('no_artifact', `${kind} ${key}: the controller has no artifact with checksum ${missing}`, {
    at,
    hint: `to upload it, pass the file to \`controller artifacts add\`${alternative}`,
  });
}

/** Rewrites a resource to download from the controller if the controller has its content. */
async function preferController<R extends Declared>(blobs: BlobGrants, resource: R): Promise<R> {
  const kept = kindOf(resource.kind)?.fromController?.(resource.params as never);
  if (kept === undefined || !(await blobs.has(kept.sha256 as Sha256))) return resource;
  return { ...resource, params: kept.params as Declared['params'] };
}

/**
 * Attaches the pack to a resource of a role-provided kind. It was validated when declared, and its pack validates it
 * again on the host.
 */
function withPack(resource: Declared, packs: Packs): Catalog['resources'][number] {
  const pack = packs.get(resource.kind);
  if (pack !== undefined) return { ...resource, pack };
  throw new ControllerError('unknown_kind', `no role in this site provides kind ${resource.kind}`, {
    at: resource.source,
    hint: 'add it to `kinds` in the role that uses it',
  });
}

/** Validation cache. An unchanged site yields the same immutable objects for every plan. */
const validated = new WeakMap<Declared, Declared>();

function checked(resource: Declared, packs: Packs): Catalog['resources'][number] {
  if (resource.kind.includes('.')) return withPack(resource, packs);
  const known = validated.get(resource) ?? checkedByKind(resource);
  validated.set(resource, known);
  return known;
}

function checkedByKind(resource: Declared): Declared {
  const kind = kindOf(resource.kind);
  if (kind === undefined) {
    throw new ControllerError('unknown_kind', `unknown kind "${resource.kind}"`, { at: resource.source });
  }
  const parsed = compileWhenHot(kind.params).safeParse(resource.params);
  if (parsed.success) return { ...resource, params: parsed.data as Declared['params'] };
  const issue = parsed.error.issues[0];
  const where = issue === undefined || issue.path.length === 0 ? '' : `${issue.path.join('.')}: `;
  throw new ControllerError(
    'bad_resource',
    `${resource.kind} ${resource.key}: ${where}${issue?.message ?? 'invalid value'}`,
    {
      at: resource.source,
    },
  );
}
