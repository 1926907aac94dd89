import { ProgramError } from '@rolecall/roles/program';
import { BACKUPS } from '../../snapshots/registration.ts';
import { escapeName } from '../api/client.ts';
import { mapOf } from '../api/decode.ts';
import { failureOf, hasStatus, ifRequestFails, orUnknown } from '../api/errors.ts';
import { uninterrupted } from '../api/interruption.ts';
import type { SnapshotSession } from './api.ts';
import { canonicalJson } from './canonical-json.ts';
import { abbreviate, keysWhere } from './lists.ts';
import type { Options } from './options.ts';
import { adviceFor, isRegisteredAs, isWritable, Registration, withoutSecrets } from './registration.ts';

/** A second, read-only registration. Unlike a writable one, it sees what other clusters have written. */
export const READER = 'rolecall-reader';
/** The writable registration for the `backups` setting. `--to` cannot select it, which would skip the check of its owner. */
export const WRITER = 'rolecall-writer';

export const repositoryPath = (name: string): string => `/_snapshot/${escapeName(name)}`;

export const unusable = (name: string, repository: Registration, { message }: Error): ProgramError =>
  new ProgramError(`cannot use the repository ${name}. ${adviceFor(repository)}. ${message}`);

const listAll = ({ api }: SnapshotSession) => api.get('/_snapshot', mapOf(Registration));

async function listRepositories(session: SnapshotSession): Promise<ReadonlyMap<string, Registration>> {
  return new Map([...(await listAll(session))].filter(([name]) => name !== READER && name !== WRITER));
}

export async function checkRegistered(session: SnapshotSession, { repositories }: Options): Promise<void> {
  const found = await listRepositories(session);
  const [name] = keysWhere(repositories, (declared, key) => !isRegisteredAs(declared, found.get(key)));
  if (name !== undefined) throw new ProgramError(`the repository ${name} is not registered as declared`);
}

/** Other users can read it, because the server of a drill may have another user ID. */
export async function createDirectory({ run }: SnapshotSession, { type, settings }: Registration): Promise<void> {
  if (type === 'fs') await run(['mkdir', '-p', '-m', '755', `${settings.location}`]);
}

export async function registerOne(session: SnapshotSession, name: string, declared: Registration): Promise<void> {
  const { api, print } = session;
  const [previous, path] = [(await listAll(session)).get(name), repositoryPath(name)];
  if (isRegisteredAs(declared, previous)) return;
  if (previous !== undefined) print(`${name} was registered as ${canonicalJson(withoutSecrets(previous))}`);
  // The server does not create the directory of a read-only repository.
  if (name === BACKUPS) await createDirectory(session, declared);
  await api.change('PUT', path, declared).catch(async (error: Error) => {
    // The server keeps a repository that fails its verification, which would then look finished to the next apply.
    const undo = () => (previous ? api.change('PUT', `${path}?verify=false`, previous) : api.change('DELETE', path));
    await orUnknown(uninterrupted(undo));
    throw unusable(name, declared, error);
  });
  print(`registered the repository ${name}`);
}

export async function register(session: SnapshotSession, { repositories }: Options): Promise<void> {
  for (const [name, { local: _, ...declared }] of repositories) await registerOne(session, name, declared);
}

function onlyWritable(
  { settings }: SnapshotSession,
  ...preferred: readonly ReadonlyMap<string, Registration>[]
): string {
  const names = preferred.map((all) => keysWhere(all, isWritable)).find(({ length }) => length > 0) ?? [];
  if (names.length > 1)
    throw new ProgramError(
      `the cluster has several repositories (${abbreviate(names)}): choose one with --to, or with snapshots.to in the site`,
    );
  if (names[0] !== undefined) return names[0];
  const example =
    settings.peers.length === 0
      ? "snapshots: { repositories: { backups: { type: 'local' } } }"
      : "snapshots: { repositories: { backups: { type: 'fs', location: '/mnt/backups' } } }, on a file system that all nodes share, or with the type 's3'";
  throw new ProgramError(
    `the cluster has no writable snapshot repository. Declare one in the site and apply it: ${example}`,
  );
}

/** Returns the repository for a backup. */
export async function chooseRepository(session: SnapshotSession, { repositories, to }: Options) {
  const found = await listRepositories(session);
  const name = to ?? onlyWritable(session, repositories, found);
  const [declared, registration] = [repositories.get(name), found.get(name)];
  if (declared !== undefined && !isRegisteredAs(declared, registration))
    throw new ProgramError(`the repository ${name} is not registered as the site declares it: apply the site first`);
  if (registration === undefined)
    throw new ProgramError(`the cluster has no repository ${name}. It has: ${abbreviate([...found.keys()]) || 'none'}`);
  if (!isWritable(registration)) throw new ProgramError(`the repository ${name} is read-only`);
  if (registration.type === 'source')
    throw new ProgramError(`the repository ${name} stores only document sources, so a restore would need a reindex`);
  return { name, registration, local: declared?.local };
}

export async function unregister({ api }: SnapshotSession, name: string): Promise<void> {
  const failure = await failureOf(api.change('DELETE', repositoryPath(name)));
  if (failure !== undefined && !hasStatus(failure, 404))
    throw new ProgramError(`cannot unregister the repository ${name}: ${failure.message}`);
}

/** Runs `work` while the repository is registered read-only as `name`. */
export async function withReader<T>(
  session: SnapshotSession,
  { type, settings }: Registration,
  work: () => Promise<T>,
  name = READER,
): Promise<T> {
  const reader = { type, settings: { ...settings, readonly: 'true' } };
  let result: T;
  try {
    // Registering the same settings again would keep the cache of an interrupted run.
    await orUnknown(session.api.change('DELETE', repositoryPath(name)));
    await session.api.change('PUT', repositoryPath(name), reader).catch(
      ifRequestFails(({ message }) => {
        throw new ProgramError(`cannot read the repository. ${adviceFor(reader)}. ${message}`);
      }),
    );
    result = await work();
  } catch (error) {
    // Does not wait, because a restore that is still running keeps the repository in use.
    await orUnknown(session.client.send('DELETE', repositoryPath(name)));
    throw error;
  }
  await unregister(session, name);
  return result;
}
