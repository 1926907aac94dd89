import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import type { Observed, Provider, Write } from '../contract/provider.ts';
import { commandFailed, lastLines, runChecked, succeeded } from '../host/checked.ts';
import { capturePaths, restorePaths } from '../host/path-prior.ts';
import { modeText } from '../host/paths.ts';
import { unknownBecause } from '../host/read-each.ts';
import { lookAtFile } from '../host/regular-file.ts';
import { unitProvider } from '../unit/provider.ts';
import type { ContainerParams } from './resource.ts';
import { ENVIRONMENTS, environmentPath, environmentText, referenceOf, unitText } from './unit.ts';

export interface ContainerState {
  readonly image?: string;
  readonly unit?: string;
  /** True if systemd has loaded the current version of the unit. */
  readonly loaded: boolean;
  readonly environment?: Readonly<Record<string, string>>;
  /** All variable names in the environment file, including undeclared ones. */
  readonly variables: readonly string[];
  /** Owner, group and mode of the environment file. */
  readonly access?: string;
}

const FILE = { owner: 'root', group: 'root', mode: 0o600 };
const DIRECTORY = { owner: 'root', group: 'root', mode: 0o700 };
const ACCESS = 'root:root 0600';
/** Allows for large images on slow connections. */
const PULL_TIMEOUT_MS = 3_600_000;
/** Temporary directory for archives until the engine has loaded them. */
const ARCHIVES = '/var/lib/rolecall-images';
/** Effectively unlimited. The controller's quota bounds the size of archives. */
const MAX_ARCHIVE_BYTES = 1024 ** 4;

const unitOf = (params: ContainerParams) => ({ name: `${params.name}.service`, content: unitText(params) });

const want = (params: ContainerParams): Partial<ContainerState> => ({
  image: referenceOf(params),
  unit: unitText(params),
  loaded: true,
  environment: params.environment,
  variables: Object.keys(params.environment).sort(),
  access: ACCESS,
});

/** Returns true if the engine has the image, and false if it doesn't or isn't installed. */
async function hasImage(host: Host, params: ContainerParams): Promise<boolean> {
  const { engine } = params;
  const image = referenceOf(params);
  const args = engine === 'podman' ? ['image', 'exists', image] : ['image', 'inspect', '--format={{.Id}}', image];
  return succeeded(await host.query([engine, ...args]));
}

function variablesOf(text: string): Readonly<Record<string, string>> {
  const lines = text.split('\n').filter((line) => line.includes('='));
  return Object.fromEntries(lines.map((line) => [line.slice(0, line.indexOf('=')), line.slice(line.indexOf('=') + 1)]));
}

type Unit = Awaited<ReturnType<typeof unitProvider.read>>[number];

async function read(host: Host, params: ContainerParams, unit: Unit | undefined): Promise<Observed<ContainerState>> {
  if (unit === undefined || unit.is === 'unknown') return unit ?? { is: 'unknown', reason: 'systemd did not respond' };
  const file = await lookAtFile(host, environmentPath(params));
  if (file.is === 'unknown') return file;
  if (unit.is === 'absent' && file.is === 'absent') return { is: 'absent' };
  const environment = file.is === 'absent' ? {} : variablesOf(new TextDecoder().decode(file.bytes));
  const entry = file.is === 'absent' ? undefined : file.entry;
  return {
    is: 'present',
    state: {
      loaded: unit.is === 'present' && unit.state.loaded,
      environment,
      variables: Object.keys(environment).sort(),
      ...((await hasImage(host, params)) ? { image: referenceOf(params) } : {}),
      ...(unit.is === 'present' ? { unit: unit.state.content } : {}),
      ...(entry === undefined ? {} : { access: `${entry.owner}:${entry.group} ${modeText(entry.mode)}` }),
    },
  };
}

async function readAll(
  host: Host,
  resources: readonly ContainerParams[],
): Promise<readonly Observed<ContainerState>[]> {
  const units = await unitProvider.read(host, resources.map(unitOf));
  const results: Observed<ContainerState>[] = [];
  for (const [index, params] of resources.entries()) {
    const result = read(host, params, units[index]);
    results.push(await result.catch(unknownBecause));
  }
  return results;
}

async function pullImage(host: Host, { engine, name, image }: ContainerParams): Promise<void> {
  const argv = [engine, 'pull', '--quiet', image];
  const hint = `Check that ${engine} is installed, and that this host can reach the registry and is logged in.`;
  await runChecked(host, `failed to pull the image for ${name}`, { argv, timeoutMs: PULL_TIMEOUT_MS }, hint);
}

/**
 * Fetches the archive from the controller, loads it into the engine, and verifies that it contained the desired image.
 */
async function loadImage(host: Host, params: ContainerParams, sha256: string): Promise<void> {
  const { engine, name } = params;
  const folder = `${ARCHIVES}/${sha256}`;
  const limits = { maxBytes: MAX_ARCHIVE_BYTES, maxEntries: 1, timeoutMs: PULL_TIMEOUT_MS };
  const as = { name: 'image', mode: 0o600 };
  if ((await host.stat(ARCHIVES)) === undefined) await host.makeDirectory(ARCHIVES, DIRECTORY);
  await host.unpack({
    folder,
    sha256,
    format: 'file',
    as,
    strip: 0,
    setuid: false,
    owner: 'root',
    group: 'root',
    ...limits,
  });
  const argv = [engine, 'load', '--quiet', '--input', `${folder}/image`];
  const loaded = await host.run({ argv, timeoutMs: PULL_TIMEOUT_MS });
  const removeArgv = ['rm', '-rf', '--one-file-system', '--', ARCHIVES];
  await runChecked(host, `${ARCHIVES} could not be removed`, { argv: removeArgv, timeoutMs: PULL_TIMEOUT_MS });
  const what = `the image of ${name} could not be loaded`;
  if (!succeeded(loaded))
    throw commandFailed(what, argv, loaded, `Check that ${engine} is installed and has enough disk space.`);
  if (await hasImage(host, params)) return;
  throw new ResourceError(
    'other_image',
    `${engine} loaded the archive for ${name}, but the image ${referenceOf(params)} is missing.`,
    {
      command: argv,
      lastLines: lastLines(loaded),
      hint: 'Compare the ID of the loaded image with `archive.id`. Some engines assign their own IDs.',
    },
  );
}

async function provideImage(host: Host, params: ContainerParams): Promise<void> {
  if (await hasImage(host, params)) return;
  await (params.archive === undefined ? pullImage(host, params) : loadImage(host, params, params.archive.sha256));
}

async function download(host: Host, params: ContainerParams): Promise<void> {
  if ((await host.stat(`/usr/bin/${params.engine}`)) === undefined)
    throw new ResourceError('no_engine', `${params.engine} is not installed yet.`);
  await provideImage(host, params);
}

/** Writes the unit last, so that its image and environment exist whenever it starts. */
async function write(host: Host, { params, found }: Write<ContainerParams, ContainerState>): Promise<void> {
  const state = found.is === 'present' ? found.state : undefined;
  await provideImage(host, params);
  if ((await host.stat(ENVIRONMENTS)) === undefined) await host.makeDirectory(ENVIRONMENTS, DIRECTORY);
  await host.writeFile(environmentPath(params), {
    content: new TextEncoder().encode(environmentText(params)),
    ...FILE,
  });
  if (state?.unit === unitText(params) && state.loaded) return;
  await unitProvider.write(host, [{ params: unitOf(params), found: { is: 'absent' } }]);
}

/** When the unit stops, systemd can kill `run --rm` before that has removed its container. */
async function removeStoppedContainer(host: Host, { engine, name }: ContainerParams): Promise<void> {
  const format = '--format={{.HostConfig.AutoRemove}} {{.State.Running}}';
  const isLeftOver = async (): Promise<boolean> =>
    (await host.query([engine, 'container', 'inspect', format, name])).stdout.trim() === 'true false';
  if (!(await isLeftOver())) return;
  const argv = [engine, 'rm', '--force', name];
  const completed = await host.run({ argv, timeoutMs: 120_000 });
  if (!succeeded(completed) && (await isLeftOver()))
    throw commandFailed(`failed to remove the container ${name}`, argv, completed);
}

async function remove(host: Host, params: ContainerParams): Promise<void> {
  await unitProvider.remove(host, unitOf(params));
  await removeStoppedContainer(host, params);
  if ((await host.stat(environmentPath(params)))?.type === 'file') await host.removeEntry(environmentPath(params));
  const isLast = (await host.stat(ENVIRONMENTS)) !== undefined && (await host.list(ENVIRONMENTS)).length === 0;
  if (isLast) await host.removeEntry(ENVIRONMENTS);
  // The engine refuses to remove an image that is still in use, which is fine.
  if (await hasImage(host, params))
    await host.run({ argv: [params.engine, 'image', 'rm', referenceOf(params)], timeoutMs: 120_000 });
}

/** `run --rm` deletes the volumes that the image declares, unless something else is mounted there. */
async function anonymousVolumeWarnings(
  host: Host,
  { engine, name }: ContainerParams,
): Promise<readonly DiagnosticText[]> {
  const format = '--format={{range .Mounts}}{{println .Name .Destination}}{{end}}';
  const { stdout } = await host.query([engine, 'container', 'inspect', format, name]);
  return [...stdout.matchAll(/^[0-9a-f]{64} (.+)$/gm)].map(([, path]) =>
    diagnostic('anonymous_volume_deleted', `${name} loses the data in ${path} when it stops`),
  );
}

/** Manages a container as a systemd unit, together with its image and environment file. */
export const containerProvider: Provider<ContainerParams, ContainerState> = {
  textProperties: ['unit'],
  want,
  read: readAll,
  download,
  affects: (host, { params }) => anonymousVolumeWarnings(host, params),
  async write(host, changes) {
    for (const change of changes) await write(host, change);
  },
  remove,
  async capture(host, params) {
    const unit = await unitProvider.capture?.(host, unitOf(params));
    const file = await capturePaths(host, [ENVIRONMENTS, environmentPath(params)]);
    return { paths: { ...unit?.paths, ...file }, state: { ...unit?.state } };
  },
  async restore(host, params, prior) {
    const own = [ENVIRONMENTS, environmentPath(params)];
    const entries = Object.entries(prior.paths ?? {});
    const file = Object.fromEntries(entries.filter(([path]) => own.includes(path)));
    const unit = Object.fromEntries(entries.filter(([path]) => !own.includes(path)));
    await restorePaths(host, await keepShared(host, file));
    await unitProvider.restore?.(host, unitOf(params), { ...prior, paths: unit });
  },
};

/** Leaves the environment directory out of a restore if other containers now use it. */
async function keepShared(host: Host, paths: Parameters<typeof restorePaths>[1]): Promise<typeof paths> {
  const { [ENVIRONMENTS]: folder, ...files } = paths;
  const others = (await host.list(ENVIRONMENTS)).filter((name) => !(`${ENVIRONMENTS}/${name}` in files));
  return folder === null && others.length > 0 ? files : paths;
}
