import { dirname } from 'node:path';
import type { DiagnosticText } from '@rolecall/protocol/diagnostic';
import { ResourceError } from '../contract/error.ts';
import type { Command, Completed, Host } from '../contract/host.ts';
import type { Observed, Provider } from '../contract/provider.ts';
import { commandFailed, runChecked, succeeded } from '../host/checked.ts';
import { makeOwnedDirectory } from '../host/owned-directory.ts';
import { readEach } from '../host/read-each.ts';
import { isNonEmptyDirectory, removeTree } from '../host/remove-tree.ts';
import { textAt } from '../host/text-at.ts';
import { createCommand, prepareCache, removeCache, requestedBy } from './create.ts';
import { requirementsDigest } from './requirements.ts';
import type { PythonEnvParams } from './resource.ts';
import { unrequiredWarning } from './unrequired.ts';

export interface PythonEnvState {
  /** `as declared`, or why pip must run. */
  readonly packages: string;
}

/** Lists the requirements' digest, followed by the packages that were installed for them. */
const RECORD = '.rolecall-packages';
const TIMEOUT_MS = 3_600_000;
const PRINT_VERSION = 'import sys; print("%d.%d" % sys.version_info[:2])';

const isEnvironment = async (host: Host, { path }: PythonEnvParams): Promise<boolean> =>
  (await host.stat(`${path}/pyvenv.cfg`)) !== undefined;

/** Returns the installed packages as `NAME==VERSION`. Those for other versions of Python do not count. */
async function installed(host: Host, { path, python, user }: PythonEnvParams): Promise<readonly string[]> {
  if ((await host.stat(python)) === undefined) return [];
  const argv = [python, '-I', '-S', '-c', PRINT_VERSION];
  const completed = await host.query(argv, { user });
  if (!succeeded(completed)) throw commandFailed(`could not read the version of ${python}`, argv, completed);
  const names = await host.list(`${path}/lib/python${completed.stdout.trim()}/site-packages`);
  return names.flatMap((name) => /^([^-]+)-([^-]+)\.dist-info$/.exec(name)?.slice(1).join('==') ?? []);
}

async function packagesOf(host: Host, params: PythonEnvParams): Promise<string> {
  const path = `${params.path}/${RECORD}`;
  if ((await host.stat(path)) === undefined) return 'not installed by Rolecall';
  const [digest, ...recorded] = new TextDecoder().decode(await host.readFile(path)).split('\n');
  if (digest !== (await requirementsDigest(host, params))) return 'installed for other requirements';
  const present = await installed(host, params);
  const missing = recorded.filter((name) => name !== '' && !present.includes(name));
  return missing.length === 0 ? 'as declared' : `missing: ${missing.join(', ')}`;
}

async function read(host: Host, params: PythonEnvParams): Promise<Observed<PythonEnvState>> {
  const { path } = params;
  if (await isEnvironment(host, params)) return { is: 'present', state: { packages: await packagesOf(host, params) } };
  if (!(await isNonEmptyDirectory(host, path))) return { is: 'absent' };
  return { is: 'unknown', reason: `${path} is not a Python environment. Move it away first.` };
}

async function run(host: Host, params: PythonEnvParams, command: Pick<Command, 'argv' | 'input'>): Promise<Completed> {
  const { path, user, environment, requirements } = params;
  const directory = requirements === undefined ? path : dirname(requirements);
  return runChecked(host, `failed to set up ${path}`, {
    ...command,
    user,
    environment,
    directory,
    timeoutMs: TIMEOUT_MS,
  });
}

const pip = (host: Host, params: PythonEnvParams, ...args: readonly string[]): Promise<Completed> =>
  run(host, params, {
    argv: [`${params.path}/bin/python`, '-m', 'pip', '--disable-pip-version-check', '--no-input', ...args],
  });

async function repairIfNeeded(host: Host, params: PythonEnvParams): Promise<void> {
  const { path, python } = params;
  const link = `${path}/bin/python`;
  const isSame = succeeded(await host.query(['test', link, '-ef', python]));
  if (isSame && (await installed(host, params)).some((name) => name.startsWith('pip=='))) return;
  if (!isSame && (await host.stat(link)) !== undefined && (await host.stat(`${path}/${RECORD}`)) === undefined) {
    throw new ResourceError('other_python', `the existing environment ${path} does not use ${python}.`, {
      hint: 'Set `python` to its interpreter, or move it away.',
    });
  }
  const seesSystem = /^include-system-site-packages = true/m.test((await textAt(host, `${path}/pyvenv.cfg`)) ?? '');
  // venv keeps existing links, which may lead to another interpreter.
  await run(host, params, { argv: ['rm', '-f', '--', link, `${link}3`] });
  await run(host, params, { argv: [python, '-m', 'venv', ...(seesSystem ? ['--system-site-packages'] : []), path] });
}

/** Updates an existing environment. Returns a warning if it has packages that are not required. */
async function update(host: Host, params: PythonEnvParams): Promise<DiagnosticText | undefined> {
  await repairIfNeeded(host, params);
  const requested = requestedBy(params);
  // This overrides `quiet` in pip.conf too.
  const verbose = { ...params, environment: { ...params.environment, PIP_QUIET: '0' } };
  const stdout = requested.length === 0 ? '' : (await pip(host, verbose, 'install', ...requested)).stdout;
  return unrequiredWarning(await installed(host, params), stdout);
}

async function write(host: Host, params: PythonEnvParams): Promise<DiagnosticText | undefined> {
  const { path, user = 'root' } = params;
  await makeOwnedDirectory(host, path, user);
  const digest = await requirementsDigest(host, params);
  let warning: DiagnosticText | undefined;
  if (await isEnvironment(host, params)) {
    warning = await update(host, params);
  } else {
    await prepareCache(host, params);
    await run(host, params, createCommand(params));
  }
  const content = new TextEncoder().encode([digest, ...(await installed(host, params)), ''].join('\n'));
  const { owner = user, group = 'root' } = (await host.stat(path)) ?? {};
  await host.writeFile(`${path}/${RECORD}`, { content, owner, group, mode: 0o644 });
  return warning;
}

const nameOf = (requirement: string): string => requirement.slice(0, requirement.indexOf('=='));

async function restore(host: Host, params: PythonEnvParams, previous: readonly string[]): Promise<void> {
  if (!(await isEnvironment(host, params))) {
    throw new ResourceError('no_prior', `the environment ${params.path} was deleted. Apply the earlier site instead.`);
  }
  const present = await installed(host, params);
  const missing = previous.filter((requirement) => !present.includes(requirement));
  if (missing.length > 0) await pip(host, params, 'install', '--no-deps', ...missing);
  const kept = new Set(previous.map(nameOf));
  const added = present.map(nameOf).filter((name) => !kept.has(name) && name !== 'pip');
  if (added.length > 0) await pip(host, params, 'uninstall', '--yes', ...added);
}

/** Manages virtual environments with `venv` and pip. */
export const pythonEnvProvider: Provider<PythonEnvParams, PythonEnvState> = {
  holdsData: true,
  want: () => ({ packages: 'as declared' }),
  read: (host, resources) => readEach(resources, (params) => read(host, params)),
  async write(host, changes) {
    let warning: DiagnosticText | undefined;
    for (const { params } of changes) warning = (await write(host, params)) ?? warning;
    return warning;
  },
  footprint: ({ path }) => ({ trees: [path] }),
  async remove(host, params) {
    if (await isEnvironment(host, params)) await removeTree(host, params.path);
    await removeCache(host, params);
  },
  async capture(host, params) {
    return { state: { packages: (await isEnvironment(host, params)) ? [...(await installed(host, params))] : null } };
  },
  keptByUndo: ({ state }) => (state?.packages === null ? 'a program may still be running from it' : undefined),
  async restore(host, params, { state: { packages } = {} }) {
    if (Array.isArray(packages)) await restore(host, params, packages.map(String));
  },
};
