import { type Answers, type Host, refuse, valuesByHost } from '@rolecall/roles';
import type { Params } from './params.ts';

export type Settings = Readonly<Record<string, unknown>>;

/** The installation and the desired settings of one host. */
export interface Engine {
  /** The host has the engine from another source than its distribution. */
  readonly isVendors: boolean;
  readonly hasCompose: boolean;
  /** The role has installed the engine, or is about to. */
  readonly isOurs: boolean;
  /** The keys of daemon.json that the role manages. */
  readonly settings: Settings;
  /** Whether a setting has ever needed a restart. */
  readonly tracksRestarts: boolean;
  /** Set if `--data-root` is a variable or a relative path, which the start guard cannot resolve. */
  readonly hidesDataRoot?: true;
}

export interface Decision {
  /** By host name. Hosts that did not respond are omitted. */
  readonly engines: Readonly<Record<string, Engine>>;
}

export const METRICS_PORT = 9323;

/** Containers survive a restart of the engine, and their logs cannot fill the disk. */
const DEFAULTS = { 'live-restore': true, 'log-driver': 'local' };

/** With another value, the engine starts without its images, containers and volumes. */
const STORAGE = ['data-root', 'storage-driver', 'userns-remap'];

const RELOADED = new Set(
  `debug labels live-restore max-concurrent-downloads max-concurrent-uploads max-download-attempts default-runtime runtimes
  authorization-plugins insecure-registries registry-mirrors shutdown-timeout`.split(/\s+/),
);

export const needingRestart = (settings: Settings): Settings =>
  Object.fromEntries(Object.entries(settings).filter(([key]) => !RELOADED.has(key)));

const canonical = (value: unknown): string | undefined =>
  JSON.stringify(value, (_, inner) =>
    inner?.constructor?.name === 'Object' ? Object.fromEntries(Object.entries(inner).sort()) : inner,
  );

function parseSettings(host: Host, text = '{}'): Settings {
  try {
    return JSON.parse(text);
  } catch {
    return refuse(`/etc/docker/daemon.json on ${host.name} is not valid JSON. Correct it first`);
  }
}

function refuseOtherStorage(host: Host, desired: Settings, actual: Settings): void {
  const snapshotter = ({ features }: Settings) => (features as Settings | undefined)?.['containerd-snapshotter'];
  const key = STORAGE.find((name) => name in desired && desired[name] !== actual[name]);
  const changesStore = 'features' in desired && snapshotter(desired) !== snapshotter(actual);
  if (key === undefined && !changesStore) return;
  const current = (key === undefined ? snapshotter(actual) : actual[key]) ?? 'the default';
  refuse(
    `Docker on ${host.name} has ${current} for \`${key ?? 'containerd-snapshotter'}\`, and another value would hide its containers and volumes. Omit the setting, or migrate the data on the host first`,
  );
}

function engineOf(host: Host, params: Params, lines: readonly string[]): Engine {
  const fact = (word: string) => lines.find((line) => line.split(' ')[0] === word)?.slice(word.length + 1);
  const has = (word: string): boolean => fact(word) !== undefined;
  if (has('foreign')) refuse(`Docker on ${host.name} cannot be taken over, because ${fact('foreign')}`);
  if (has('credential-helper') && Object.keys(params.registries).length > 0)
    refuse(`root on ${host.name} has a credential helper in ~/.docker/config.json, so \`registries\` would be ignored`);
  const actual = parseSettings(host, fact('settings'));
  const dataRoot = fact('data-option') ?? actual['data-root'] ?? '/var/lib/docker';
  if (has('engine')) refuseOtherStorage(host, params.settings, { ...actual, 'data-root': dataRoot });
  const isOurs = !has('engine') || has('defaults');
  const settings: Record<string, unknown> = {
    ...(isOurs && DEFAULTS),
    // If the role stopped managing one of these, it would be removed from the file.
    ...Object.fromEntries([...STORAGE, 'features'].flatMap((key) => (key in actual ? [[key, actual[key]]] : []))),
    ...(params.metrics && { 'metrics-addr': `0.0.0.0:${METRICS_PORT}` }),
    ...params.settings,
  };
  // dockerd rejects a setting that is also an option.
  if (has('data-option')) delete settings['data-root'];
  const differs = Object.entries(needingRestart(settings)).some(
    ([key, value]) => canonical(value) !== canonical(actual[key]),
  );
  return {
    ...{ isVendors: (fact('engine') ?? 'docker.io') !== 'docker.io', hasCompose: has('compose'), isOurs, settings },
    tracksRestarts: differs || has('restart-file'),
    ...(lines.some((line) => /^data-option [^/']/.test(line)) && { hidesDataRoot: true }),
  };
}

/** Computes each host's settings, and refuses an unsafe take-over. */
export function decide(params: Params, hosts: readonly Host[], answers: Answers<readonly string[]>): Decision {
  const found = new Map(valuesByHost(answers));
  const engines = hosts.flatMap((host) => {
    const lines = found.get(host.name);
    return lines === undefined ? [] : [[host.name, engineOf(host, params, lines)] as const];
  });
  return { engines: Object.fromEntries(engines) };
}
