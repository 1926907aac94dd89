import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import type { Observed, Provider } from '../contract/provider.ts';
import { commandFailed, runChecked, succeeded } from '../host/checked.ts';
import { isRhel } from '../host/family.ts';
import { readEach } from '../host/read-each.ts';
import type { AlternativesParams } from './resource.ts';

export interface AlternativesState {
  readonly path: string | null;
  /** True if the alternative was selected manually rather than by priority. */
  readonly chosen: boolean;
}

const TIMEOUT_MS = 60_000;

/** Reads the current selection with `update-alternatives --query`. Returns undefined if the group doesn't exist. */
async function readSelection(host: Host, name: string): Promise<AlternativesState | undefined> {
  if (await isRhel(host)) return readDisplayed(host, name);
  const argv = ['update-alternatives', '--query', name];
  const completed = await host.query(argv);
  if (completed.exitCode === 2 && completed.stderr.includes('no alternatives')) return undefined;
  if (!succeeded(completed)) throw commandFailed(`could not read the alternatives for ${name}`, argv, completed);
  const [head = ''] = completed.stdout.split('\n\n');
  const field = (label: string): string | undefined => new RegExp(`^${label}: (.*)$`, 'm').exec(head)?.[1];
  const path = field('Value');
  return { path: path === undefined || path === 'none' ? null : path, chosen: field('Status') === 'manual' };
}

/** RHEL's program has no `--query`. Its first line is `NAME - status is manual.` or `NAME - status is auto.` */
async function readDisplayed(host: Host, name: string): Promise<AlternativesState | undefined> {
  const argv = ['update-alternatives', '--display', name];
  const [completed, link] = [await host.query(argv), await host.stat(`/etc/alternatives/${name}`)];
  if (completed.exitCode === 2 && link === undefined) return undefined;
  if (!succeeded(completed)) throw commandFailed(`could not read the alternatives for ${name}`, argv, completed);
  return { path: link?.target ?? null, chosen: /^\S+ - .*manual/.test(completed.stdout) };
}

async function read(host: Host, { name }: AlternativesParams): Promise<Observed<AlternativesState>> {
  const state = await readSelection(host, name);
  return state === undefined ? { is: 'absent' } : { is: 'present', state };
}

async function change(host: Host, name: string, args: readonly string[]): Promise<void> {
  const argv = ['update-alternatives', ...args];
  await runChecked(
    host,
    `failed to select the alternative for ${name}`,
    { argv, timeoutMs: TIMEOUT_MS },
    `See "update-alternatives --display ${name}" on the host.`,
  );
}

async function write(host: Host, { name, path }: AlternativesParams): Promise<void> {
  if ((await readSelection(host, name)) === undefined) {
    throw new ResourceError('no_alternatives', `there are no alternatives for ${name} on this host.`, {
      hint: 'Declare the package that provides them before this resource.',
    });
  }
  await change(host, name, ['--set', name, path]);
}

/** Manages selections with `update-alternatives`. */
export const alternativesProvider: Provider<AlternativesParams, AlternativesState> = {
  simulates: true,
  want: ({ path }) => ({ path, chosen: true }),
  read: (host, resources) => readEach(resources, (params) => read(host, params)),
  async write(host, changes) {
    for (const { params } of changes) await write(host, params);
  },
  footprint: () => ({}),
  gone: ({ chosen }) => !chosen,
  async remove(host, { name }) {
    if ((await readSelection(host, name))?.chosen) await change(host, name, ['--auto', name]);
  },
  async capture(host, { name }) {
    const state = await readSelection(host, name);
    return { state: state === undefined ? {} : { ...state } };
  },
  async restore(host, { name }, { state = {} }) {
    const current = await readSelection(host, name);
    if (current === undefined || (current.chosen === state.chosen && current.path === state.path)) return;
    if (state.chosen === true && typeof state.path === 'string') await change(host, name, ['--set', name, state.path]);
    else if (current.chosen) await change(host, name, ['--auto', name]);
  },
};
