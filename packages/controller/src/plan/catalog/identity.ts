import type { Declared, HostName, InstanceId, KindName, SiteDocument, Source, UseName } from '@rolecall/protocol';
import type { FaultCode } from '@rolecall/protocol/codes/errors';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { secretMarker } from '@rolecall/protocol/secret-marker';
import { askHost } from '../../agents/hub/ask-host.ts';
import type { Services } from '../../contract/services.ts';
import { allIdentities, type Identity, identitiesOf } from '../../store/applied/identities.ts';

/** The instance that owns the identity files, with all of its current and former names. */
interface Owner {
  readonly site: string;
  readonly instance: InstanceId;
  readonly names: readonly InstanceId[];
  readonly host: HostName;
  readonly at: Source | null;
}

/** Returns the paths of the files that identify a cluster member, as listed by its role. */
export const identityPaths = (site: SiteDocument, use: UseName): readonly string[] => {
  const role = site.uses.find((candidate) => candidate.use === use)?.role;
  return site.roles.find(({ name }) => name === role)?.identity ?? [];
};

/**
 * Checks that a connected host's identity files still exist and are unchanged. Files that are marked for restoring are
 * skipped.
 * @throws ControllerError `identity_lost` or `identity_changed`, with the commands that resolve it
 */
export async function refuseLost(services: Services, owner: Owner, paths: readonly string[]): Promise<void> {
  if (paths.length === 0 || !services.hub.isLinked(owner.host)) return;
  const known = (await identitiesOf(services.database, owner.site, owner.names)).filter(
    ({ path, restore }) => !restore && paths.includes(path),
  );
  if (known.length === 0) return;
  const asks = known.map(({ path }) => ({ ask: 'file', path, as: 'digest' }) as const);
  const answers = await askHost(services, owner.host, asks);
  for (const [i, answer] of answers.entries()) {
    const identity = known[i];
    if (identity === undefined || answer === undefined) continue;
    if (answer.is === 'absent') throw identityError(owner, identity, 'identity_lost', 'is missing');
    const sha256 = answer.is === 'value' ? (answer.value as { readonly sha256?: string }).sha256 : undefined;
    if (sha256 !== identity.sha256) throw identityError(owner, identity, 'identity_changed', 'has changed');
  }
}

/**
 * Checks that a new member's host does not have another member's identity files, as happens when it is created from an
 * image of that member's host.
 * @throws ControllerError `identity_copied`, with the commands that resolve it
 */
export async function refuseCopied(services: Services, owner: Owner, paths: readonly string[]): Promise<void> {
  const { database, hub } = services;
  if (paths.length === 0 || !hub.isLinked(owner.host)) return;
  const own = new Set((await identitiesOf(database, owner.site, owner.names)).map(({ path }) => path));
  if (paths.every((path) => own.has(path))) return;
  const others = (await allIdentities(database)).filter(
    ({ path, instance }) => paths.includes(path) && !own.has(path) && partsOfInstance(instance).host !== owner.host,
  );
  const checkedPaths = [...new Set(others.map(({ path }) => path))];
  if (checkedPaths.length === 0) return;
  const asks = checkedPaths.map((path) => ({ ask: 'file', path, as: 'digest' }) as const);
  const answers = await askHost(services, owner.host, asks);
  for (const [i, answer] of answers.entries()) {
    const sha256 = answer?.is === 'value' ? (answer.value as { readonly sha256?: string }).sha256 : undefined;
    const original = others.find((candidate) => candidate.path === checkedPaths[i] && candidate.sha256 === sha256);
    if (original !== undefined) throw copiedIdentityError(owner, original);
  }
}

function copiedIdentityError({ host, instance, at }: Owner, { path, instance: other }: Identity): ControllerError {
  const message = `identity file ${path} on ${host} belongs to ${other}; nothing was changed, to avoid a duplicate member`;
  const hint =
    `if ${host} was created from an image, delete the file there; ` +
    `if ${instance} replaces ${other}, run: controller identity forget ${other}`;
  return new ControllerError('identity_copied', message, at === null ? { hint } : { at, hint });
}

function identityError(
  { instance, at }: Owner,
  { path, at: since }: Identity,
  code: FaultCode,
  what: string,
): ControllerError {
  const day = new Date(since).toISOString().slice(0, 10);
  const message = `identity file ${path} of ${instance} (recorded on ${day}) ${what}, so no changes were made`;
  const hint =
    `restore it with: controller identity restore ${instance}; ` +
    `or accept a new identity with: controller identity forget ${instance}`;
  return new ControllerError(code, message, at === null ? { hint } : { at, hint });
}

/** Inserts restored and inherited identity files into an instance's resources, before the first service or command. */
export async function withRestored(
  { database }: Services,
  { site, names }: Owner,
  declared: readonly Declared[],
  source: Source,
  inherited: readonly Identity[] = [],
): Promise<readonly Declared[]> {
  const paths = new Set(inherited.map(({ path }) => path));
  const own = (await identitiesOf(database, site, names)).filter(({ restore, path }) => restore && !paths.has(path));
  const toRestore = [...own, ...inherited];
  const first = declared.findIndex(({ kind }) => kind === 'service' || kind === 'command');
  const at = first === -1 ? declared.length : first;
  return [...declared.slice(0, at), ...toRestore.map((identity) => asFile(identity, source)), ...declared.slice(at)];
}

/**
 * Returns the identity files that a replacement member inherits from `from`. Returns none if an earlier run has already
 * transferred them.
 * @throws ControllerError `no_backup` if any of the files has no backup
 */
export async function inheritedFrom(
  { database, secrets }: Services,
  { site, names, instance }: Owner,
  from: InstanceId,
  paths: readonly string[],
): Promise<readonly Identity[]> {
  const known = await identitiesOf(database, site, [from]);
  if (known.length === 0 && (await identitiesOf(database, site, names)).length > 0) return [];
  const missing = paths.find((path) => {
    const identity = known.find((file) => file.path === path);
    return identity === undefined || secrets.look(identity.secret, () => true) === undefined;
  });
  if (missing === undefined) return known.filter(({ path }) => paths.includes(path));
  const message = `${instance} cannot replace ${from}: the controller has no backup of its identity file ${missing}`;
  const hint = `if ${from} is still running, apply the site once to back it up; otherwise ${instance} must join as a new member`;
  throw new ControllerError('no_backup', message, { hint });
}

/** Declares an identity file. It is kept when it is no longer declared, because it then belongs to the member. */
const asFile = ({ path, secret, owner, group, mode }: Identity, source: Source): Declared => ({
  kind: 'file' as KindName,
  key: path,
  params: { path, content: secretMarker(secret), encoding: 'base64', owner, group, mode },
  remove: 'keep',
  source,
});
