import { createHash } from 'node:crypto';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import type { Observed, Provider } from '../contract/provider.ts';
import { runChecked } from '../host/checked.ts';
import { requireRhel } from '../host/family.ts';
import { DNF_REPOSITORIES, dnfKeyPath, dnfPaths, dnfSettingsPath } from '../host/locations.ts';
import { capturePaths, filePriors, restorePaths } from '../host/path-prior.ts';
import { readEach } from '../host/read-each.ts';
import { lookAtFile, textOf } from '../host/regular-file.ts';
import { dropFile, putText } from '../host/system-file.ts';
import type { DnfRepositoryParams as Params } from './resource.ts';

export interface DnfRepositoryState {
  readonly settings: string;
  /** The hash of the declared key's file, or null if there is none. */
  readonly key: string | null;
}

const HEADER = '# Written by Rolecall.\n';
const FETCH_TIMEOUT_MS = 600_000;

const hashOf = (key: string | undefined): string | null =>
  key === undefined ? null : createHash('sha256').update(key.trim()).digest('hex').slice(0, 16);

function settingsOf(params: Params): string {
  const { name, urls, metalink, mirrorlist, keyFile = dnfKeyPath(params), trusted, priority } = params;
  const options = {
    ...{ name, baseurl: urls?.join(' '), metalink, mirrorlist, enabled: 1, priority },
    gpgcheck: trusted ? 0 : 1,
    gpgkey: trusted ? undefined : `file://${encodeURI(keyFile)}`,
    repo_gpgcheck: Number(params.signedMetadata),
    module_hotfixes: Number(params.moduleHotfixes),
    skip_if_unavailable: 0,
  };
  const lines = Object.entries(options).flatMap(([option, value]) =>
    value === undefined ? [] : `${option}=${value}\n`,
  );
  return `${HEADER}[${name}]\n${lines.join('')}`;
}

async function read(host: Host, params: Params): Promise<Observed<DnfRepositoryState>> {
  await requireRhel(host, 'dnfRepository');
  const file = await lookAtFile(host, dnfSettingsPath(params));
  if (file.is !== 'file') return file;
  const key = hashOf(await textOf(host, dnfKeyPath(params)));
  return { is: 'present', state: { settings: new TextDecoder().decode(file.bytes), key } };
}

/** dnf uses the first definition of an ID, and only warns about the others. */
async function rejectConflicts(host: Host, params: Params): Promise<void> {
  for (const file of (await host.list(DNF_REPOSITORIES)).filter((name) => name.endsWith('.repo'))) {
    const path = `${DNF_REPOSITORIES}/${file}`;
    const found = await lookAtFile(host, path);
    const text = found.is === 'file' ? new TextDecoder().decode(found.bytes) : '';
    const definesId = text.split('\n').some((line) => line.trim() === `[${params.name}]`);
    if (path === dnfSettingsPath(params) ? text.startsWith(HEADER) : !definesId) continue;
    throw new ResourceError(
      'repository_exists',
      `the repository ${params.name} conflicts with ${path}, which Rolecall did not write.`,
      {
        hint: 'Choose another name, or remove that file on the host.',
      },
    );
  }
}

async function write(host: Host, params: Params): Promise<void> {
  const { name, key, keyFile } = params;
  await rejectConflicts(host, params);
  if (keyFile !== undefined && (await host.stat(keyFile)) === undefined) {
    const hint = 'Declare the resource that creates it before the repository.';
    throw new ResourceError('no_key', `the key file of the repository ${name} does not exist: ${keyFile}.`, { hint });
  }
  const snapshot = await capturePaths(host, dnfPaths(params));
  try {
    if (key === undefined) await dropFile(host, dnfKeyPath(params));
    else await putText(host, dnfKeyPath(params), `${key.trim()}\n`);
    await putText(host, dnfSettingsPath(params), settingsOf(params));
    const command = {
      argv: ['dnf', '--assumeyes', '--refresh', `--repo=${name}`, 'makecache'],
      timeoutMs: FETCH_TIMEOUT_MS,
    };
    await runChecked(host, `the repository ${name} was not added`, command, 'Check its URL and its signing key.');
  } catch (error) {
    await restorePaths(host, snapshot);
    throw error;
  }
}

const KEY_STAYS = diagnostic(
  'old_key_left',
  'if rpm has imported the old key, it keeps trusting it',
  'find it with `rpm -qi gpg-pubkey`, and remove it with `rpm -e`',
);

/** Manages dnf repositories, each in a file of its own. */
export const dnfRepositoryProvider: Provider<Params, DnfRepositoryState> = {
  simulates: true,
  textProperties: ['settings'],
  want: (params) => ({ settings: settingsOf(params), key: hashOf(params.key) }),
  read: (host, resources) => readEach(resources, (params) => read(host, params)),
  foresee: (host, { params }) => rejectConflicts(host, params),
  async write(host, changes) {
    for (const { params } of changes) await write(host, params);
  },
  async remove(host, params) {
    for (const path of dnfPaths(params)) await dropFile(host, path);
  },
  affects: async (_host, { params, going }) => (going && params.key !== undefined ? [KEY_STAYS] : []),
  warningsAboutEdit: (before, { key }) =>
    before.key === undefined || hashOf(before.key) === hashOf(key) ? [] : [KEY_STAYS],
  ...filePriors(dnfPaths),
};
