import { type Answers, type DiagnosticText, diagnostic, type Host, refuse, valuesByHost } from '@rolecall/roles';
import type { Params } from './params.ts';
import {
  BRIDGE,
  CONTAINER_DEFAULTS,
  canonical,
  mayHaveCredentials,
  needsRestart,
  pick,
  type Settings,
  STORAGE,
} from './settings.ts';

/** The installation and the desired settings of one host. */
export interface Engine {
  /** The host has the engine from another source than its distribution. */
  readonly isVendors: boolean;
  readonly hasCompose: boolean;
  /** The role has installed the engine, or is about to. */
  readonly isOurs: boolean;
  /** The keys of daemon.json that the role manages. */
  readonly settings: Settings;
  /** The keys that the site and the role's defaults set. Null if they have never set any. */
  readonly declaredKeys: readonly string[] | null;
  /** The keys that they no longer set. */
  readonly removedKeys: readonly string[];
  /** The settings that need a restart, as JSON. Null if none has ever needed one. */
  readonly restartFile: string | null;
  /** Whether this apply changes a setting that needs a restart. */
  readonly restarts: boolean;
  /** Whether it does so only because daemon.json was edited by hand. */
  readonly wasEdited: boolean;
  /** Whether containers survive a restart with the new settings. */
  readonly hasLiveRestore: boolean;
  readonly warnings: readonly DiagnosticText[];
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

const STOPS_CONTAINERS = diagnostic(
  'restart_stops_containers',
  'restarting Docker stops every container, and those without a restart policy stay down',
);
const ROLLBACK_STOPS_CONTAINERS = diagnostic(
  'rollback_stops_containers',
  'rolling back this run would restart Docker without `live-restore`, which stops every container',
);

/** Returns the rest of the line of inspect.sh that starts with a word. */
type Facts = (word: string) => string | undefined;

function parseSettings(host: Host, file: string, text = '{}'): Settings {
  try {
    return JSON.parse(text);
  } catch {
    return refuse(`/etc/docker/${file} on ${host.name} is not valid JSON. Correct it first`);
  }
}

function refuseOtherStorage(host: Host, desired: Settings, actual: Settings, hasOption: boolean): void {
  const snapshotter = ({ features }: Settings) => (features as Settings | undefined)?.['containerd-snapshotter'];
  const key = STORAGE.find((name) => name in desired && desired[name] !== actual[name]);
  const changesStore = 'features' in desired && snapshotter(desired) !== snapshotter(actual);
  if (key === undefined && !changesStore) return;
  const current = (key === undefined ? snapshotter(actual) : actual[key]) ?? 'the default';
  const place = key === 'data-root' && hasOption ? 'the option --data-root of dockerd' : '/etc/docker/daemon.json';
  refuse(
    `Docker on ${host.name} has ${current} for \`${key ?? 'containerd-snapshotter'}\`, and another value would hide its containers and volumes. Omit the setting. Or stop all containers, docker.socket and docker, migrate the data with its hidden files, put the new value in ${place}, and apply again`,
  );
}

/** The keys that locate the engine's data stay when the site omits them. `graph` is the old name of `data-root`. */
function omittedSettings(declared: Settings, actual: Settings, formerKeys: readonly string[]) {
  const lasting = [...STORAGE, 'features'];
  const omitted = formerKeys.filter((key) => key in actual && !(key in declared));
  const kept = Object.fromEntries(lasting.filter((key) => key in actual).map((key) => [key, actual[key]]));
  if (omitted.includes('features'))
    kept.features = pick((actual.features ?? {}) as Settings, (name) => name === 'containerd-snapshotter');
  return { kept, removedKeys: omitted.filter((key) => !lasting.includes(key) && key !== 'graph') };
}

/** Warns about changed settings that do not take effect at once. */
function delayWarnings(
  changed: readonly string[],
  removed: readonly string[],
  hasLiveRestore: boolean,
): readonly DiagnosticText[] {
  const about = (keys: readonly string[], text: string, hint: string) =>
    keys.length === 0 ? [] : [diagnostic('setting_not_in_effect', `${keys.join(', ')}: ${text}`, hint)];
  return [
    ...about(
      changed.filter((key) => CONTAINER_DEFAULTS.test(key)),
      'existing containers may keep the old value',
      'recreate them after the apply',
    ),
    ...about(
      changed.filter((key) => hasLiveRestore && BRIDGE.test(key)),
      'the default bridge changes only when Docker restarts while no container is running',
      'after the apply, stop all containers and restart Docker',
    ),
    ...about(
      removed.filter((key) => key === 'bip'),
      'docker0 keeps its address',
      'set `bip` to the address that it should have',
    ),
  ];
}

function planSettings(host: Host, params: Params, defaults: Settings, actual: Settings, fact: Facts) {
  const requested = { ...(params.metrics && { 'metrics-addr': `0.0.0.0:${METRICS_PORT}` }), ...params.settings };
  const declared = { ...defaults, ...requested };
  const recordedText = fact('restart-file');
  const recorded = parseSettings(host, 'rolecall-restart.json', recordedText);
  // Version 0.2.0 wrote only the restart file, which also has the host's own `features`.
  const formerKeys = fact('keys')?.split(' ') ?? Object.keys(recorded).filter((key) => key !== 'features');
  const { kept, removedKeys } = omittedSettings(declared, actual, formerKeys);
  const settings: Record<string, unknown> = { ...defaults, ...kept, ...requested };
  // dockerd rejects a setting that is also an option.
  if (fact('data-option') !== undefined) delete settings['data-root'];
  const differing = [...Object.keys(settings), ...removedKeys].filter(
    (key) => canonical(settings[key]) !== canonical(actual[key]),
  );
  const changed = differing.filter((key) => !mayHaveCredentials(settings[key]));
  const restarted = pick(settings, needsRestart);
  // Keeping the recorded text avoids a restart for another order of the keys.
  const isRecorded = recordedText !== undefined && canonical(restarted) === canonical(recorded);
  const tracksRestarts = recordedText !== undefined || differing.some(needsRestart);
  const restartText = isRecorded ? recordedText : JSON.stringify(restarted);
  const isLive = (all: Settings) => all['live-restore'] === true || fact('live-restore-option') !== undefined;
  const hasLiveRestore = isLive({ ...pick(actual, (key) => !removedKeys.includes(key)), ...settings });
  const restarts = changed.some(needsRestart) || (tracksRestarts && !isRecorded);
  // A credential may or may not have changed. If it has, the service's `mayStop` announces the stop.
  const comparable = (all: Settings) => canonical(pick(all, (key) => !mayHaveCredentials(settings[key])));
  const isCertain =
    recordedText === undefined || changed.some(needsRestart) || comparable(restarted) !== comparable(recorded);
  const warnings = [
    ...delayWarnings(changed, removedKeys, hasLiveRestore),
    ...(restarts && isCertain && !hasLiveRestore ? [STOPS_CONTAINERS] : []),
    ...(restarts && hasLiveRestore && !isLive(actual) ? [ROLLBACK_STOPS_CONTAINERS] : []),
  ];
  const declaredKeys = Object.keys(declared).sort();
  return {
    settings,
    declaredKeys: declaredKeys.length + formerKeys.length === 0 ? null : declaredKeys,
    removedKeys,
    restartFile: tracksRestarts ? `${restartText}\n` : null,
    restarts,
    wasEdited: isRecorded && restarts,
    hasLiveRestore,
    warnings: fact('engine') === undefined ? [] : warnings,
  };
}

function engineOf(host: Host, params: Params, lines: readonly string[]): Engine {
  const fact = (word: string) => lines.find((line) => line.split(' ')[0] === word)?.slice(word.length + 1);
  const has = (word: string): boolean => fact(word) !== undefined;
  if (has('foreign')) refuse(`Docker on ${host.name} cannot be taken over, because ${fact('foreign')}`);
  if (has('credential-helper') && Object.keys(params.registries).length > 0)
    refuse(
      `root on ${host.name} has a credential helper in ~/.docker/config.json, so \`registries\` would be ignored. Remove credsStore and credHelpers from that file, or omit \`registries\``,
    );
  const actual = parseSettings(host, 'daemon.json', fact('settings'));
  const dataRoot = fact('data-option') ?? actual['data-root'] ?? '/var/lib/docker';
  if (has('engine'))
    refuseOtherStorage(host, params.settings, { ...actual, 'data-root': dataRoot }, has('data-option'));
  const isOurs = !has('engine') || has('defaults');
  return {
    isVendors: (fact('engine') ?? 'docker.io') !== 'docker.io',
    hasCompose: has('compose'),
    isOurs,
    ...planSettings(host, params, isOurs ? DEFAULTS : {}, actual, fact),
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
