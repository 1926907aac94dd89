import { createHash } from 'node:crypto';
import { ResourceError } from '../contract/error.ts';
import type { Entry, FileWrite, Host } from '../contract/host.ts';
import type { Observed, Provider } from '../contract/provider.ts';
import { expiryWarnings } from '../host/expiry.ts';
import { isRhel } from '../host/family.ts';
import { aptKeyPath, aptPaths, aptSourcesPath, KEYRINGS } from '../host/locations.ts';
import { capturePaths, filePriors, restorePaths } from '../host/path-prior.ts';
import { modeText } from '../host/paths.ts';
import { readEach } from '../host/read-each.ts';
import { lookAtFile, needFolder, textOf } from '../host/regular-file.ts';
import { updateSource } from '../package-manager/apt/commands.ts';
import { canReadSources, duplicateWarnings, sourceConflictError } from './conflicts.ts';
import { type KeyFacts, keyFacts } from './expiry.ts';
import { OURS, refuseForeign } from './foreign.ts';
import type { AptRepositoryParams } from './resource.ts';
import { withBaseArchitectures } from './variants.ts';

export interface AptRepositoryState {
  readonly sources: string;
  /** The key's fingerprint and expiry, and the hash of its file. */
  readonly key?: string;
  /** Owner, group and mode of the files. */
  readonly access: string;
  /** `valid`, or the date on which the key expired. */
  readonly trust: string;
  /** When the key expires, in milliseconds since the epoch. Only used for warnings. */
  readonly keyEnds?: number;
}

const TRUSTED = 'valid';

type Wanted = AptRepositoryParams;

const DIRECTORY = { owner: 'root', group: 'root', mode: 0o755 };
const FILE = { owner: 'root', group: 'root', mode: 0o644 };
const accessOf = ({ owner, group, mode }: Pick<Entry, 'owner' | 'group' | 'mode'>): string =>
  `${owner}:${group} ${modeText(mode)}`;

/** Paths for testing a repository. apt doesn't load them by itself, but its user can read them. */
const trialPaths = ({ name }: Wanted) => ({
  sources: `/etc/apt/rolecall-${name}.sources`,
  key: `/etc/apt/rolecall-${name}.asc`,
});

/** Renders a deb822-style sources file. See sources.list(5). */
function sourcesOf(params: Wanted, key: string): string {
  const { types, uris, suites, components, architectures } = params;
  const fields: readonly (readonly [string, readonly string[]])[] = [
    ['Types', types],
    ['URIs', uris],
    ['Suites', suites],
    ['Components', components],
    ['Architectures', architectures],
    params.trusted === true ? ['Trusted', ['yes']] : ['Signed-By', [key]],
  ];
  const lines = fields
    .filter(([, values]) => values.length > 0)
    .map(([field, values]) => `${field}: ${values.join(' ')}\n`);
  return [`${OURS}\n`, ...lines].join('');
}

const signedBy = (params: Wanted): string => params.keyFile ?? aptKeyPath(params);

/** Without a trailing newline, apt ignores the last line of an armoured key. */
const keyText = (key: string): string => `${key.trim()}\n`;

function describeKey(text: string): string {
  const facts = keyFacts(text);
  const hash = createHash('sha256').update(text).digest('hex').slice(0, 16);
  const end = facts?.expiresAt === undefined ? 'does not expire' : `expires ${dayOf(facts.expiresAt)}`;
  return `${facts?.fingerprint ?? 'a key of an unknown kind'}, ${end} (${hash})`;
}

const dayOf = (ms: number): string => new Date(ms).toISOString().slice(0, 10);

const want = (params: Wanted): Partial<AptRepositoryState> => ({
  sources: sourcesOf(params, signedBy(params)),
  ...(params.key === undefined ? {} : { key: describeKey(keyText(params.key)) }),
  access: accessOf(FILE),
  trust: TRUSTED,
});

async function read(host: Host, params: Wanted): Promise<Observed<AptRepositoryState>> {
  if (await isRhel(host))
    return { is: 'unknown', reason: 'this host has no apt. Use dnfRepository on the RHEL family.' };
  const sources = await lookAtFile(host, aptSourcesPath(params));
  if (sources.is !== 'file') return sources;
  const key = params.key === undefined ? undefined : await lookAtFile(host, aptKeyPath(params));
  if (key?.is === 'unknown') return key;
  const files = [sources, ...(key?.is === 'file' ? [key] : [])];
  const facts = await factsOf(host, params);
  const expired = expiredAt(facts);
  return {
    is: 'present',
    state: {
      sources: await comparableSources(host, params, new TextDecoder().decode(sources.bytes)),
      ...(key?.is === 'file' ? { key: describeKey(new TextDecoder().decode(key.bytes)) } : {}),
      access: [...new Set(files.map(({ entry }) => accessOf(entry)))].join(', '),
      ...(facts?.expiresAt === undefined ? {} : { keyEnds: facts.expiresAt }),
      trust: expired === undefined ? TRUSTED : `its key expired on ${expired}`,
    },
  };
}

/** `want` cannot know the host's architectures, so this returns its text only if the file is right for this host. */
async function comparableSources(host: Host, params: Wanted, text: string): Promise<string> {
  const declared = sourcesOf(params, signedBy(params));
  if (text === sourcesOf(await withBaseArchitectures(host, params), signedBy(params))) return declared;
  return text === declared ? `${text}# Architectures is missing\n` : text;
}

async function factsOf(host: Host, { key, keyFile }: Wanted): Promise<KeyFacts | undefined> {
  const text = key ?? (keyFile === undefined ? undefined : await textOf(host, keyFile));
  return text?.includes('-----BEGIN') === true ? keyFacts(text) : undefined;
}

const expiredAt = (facts: KeyFacts | undefined): string | undefined =>
  facts?.expiresAt !== undefined && facts.expiresAt < Date.now() ? dayOf(facts.expiresAt) : undefined;

const fileOf = (text: string): FileWrite => ({ content: new TextEncoder().encode(text), ...FILE });

const assertNotForeign = async (host: Host, params: Wanted): Promise<void> =>
  refuseForeign(aptSourcesPath(params), await textOf(host, aptSourcesPath(params)), params);

async function write(host: Host, params: Wanted): Promise<void> {
  await assertNotForeign(host, params);
  if (params.keyFile !== undefined && (await host.stat(params.keyFile)) === undefined) {
    throw new ResourceError(
      'no_key',
      `the key file of the repository ${params.name} does not exist: ${params.keyFile}.`,
      {
        hint: 'Declare the resource that creates it before the repository.',
      },
    );
  }
  const expired = expiredAt(await factsOf(host, params));
  if (expired !== undefined) {
    const what = `the key of the repository ${params.name} expired on ${expired}, so apt no longer trusts it.`;
    throw new ResourceError('key_expired', what, { hint: 'Update the key in the site.' });
  }
  await needFolder(host, aptSourcesPath(params));
  await testRepository(host, params);
  await installChecked(host, params);
}

/**
 * Installs the repository, and rolls back if it conflicts with another source. A conflict would stop apt from reading
 * any of them.
 */
async function installChecked(host: Host, params: Wanted): Promise<void> {
  const couldRead = await canReadSources(host);
  const before = await capturePaths(host, aptPaths(params));
  await install(host, params);
  if (!couldRead || (await canReadSources(host))) return;
  const own = aptSourcesPath(params);
  const error = await sourceConflictError(host, { name: params.name, uris: params.uris, own });
  await restorePaths(host, before);
  throw error;
}

async function install(host: Host, params: Wanted): Promise<void> {
  if (params.key !== undefined) {
    if ((await host.stat(KEYRINGS)) === undefined) await host.makeDirectory(KEYRINGS, DIRECTORY);
    await host.writeFile(aptKeyPath(params), fileOf(keyText(params.key)));
  }
  await host.writeFile(aptSourcesPath(params), fileOf(sourcesOf(params, signedBy(params))));
}

/** Has apt read the repository in isolation before it is installed. */
async function testRepository(host: Host, params: Wanted): Promise<void> {
  const { sources, key } = trialPaths(params);
  try {
    if (params.key !== undefined) await host.writeFile(key, fileOf(keyText(params.key)));
    await host.writeFile(sources, fileOf(sourcesOf(params, params.keyFile ?? key)));
    await updateSource(host, `the repository ${params.name} was not added`, sources);
  } finally {
    await clearTrial(host, params);
  }
}

async function clearTrial(host: Host, params: Wanted): Promise<void> {
  for (const path of Object.values(trialPaths(params)))
    if ((await host.stat(path)) !== undefined) await host.removeEntry(path);
}

/** Manages apt repositories. Each is tested in isolation before it is installed. */
export const aptRepositoryProvider: Provider<AptRepositoryParams, AptRepositoryState> = {
  simulates: true,
  textProperties: ['sources'],
  warnings: ({ key }, state) =>
    expiryWarnings('key_expires', { 'its key': key === undefined ? state?.keyEnds : keyFacts(key)?.expiresAt }),
  want,
  read: (host, resources) => readEach(resources, (params) => read(host, params)),
  affects: (host, { params }) => duplicateWarnings(host, params),
  foresee: (host, { params }) => assertNotForeign(host, params),
  async write(host, changes) {
    for (const { params } of changes) await write(host, await withBaseArchitectures(host, params));
  },
  ...filePriors<AptRepositoryParams>(aptPaths),
  async remove(host, params) {
    await clearTrial(host, params);
    for (const path of aptPaths(params)) if ((await host.stat(path))?.type === 'file') await host.removeEntry(path);
  },
};
