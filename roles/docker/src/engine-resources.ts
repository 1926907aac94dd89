import {
  byFamily,
  command,
  type Declared,
  directory,
  file,
  type Host,
  pkg,
  programText,
  requireFact,
  service,
  unit,
} from '@rolecall/roles';
import type { Engine } from './engine.ts';
import { readBack } from './read-back.ts';
import { canonical, STORAGE } from './settings.ts';

const VALIDATE = ['bash', '-c', programText(new URL('./validate.sh', import.meta.url)), 'validate', '{}'];
const RELOAD = ['bash', '-c', programText(new URL('./reload.sh', import.meta.url))];
const HAS_LIVE_RESTORE =
  '! systemctl is-active --quiet docker || ! docker version >/dev/null || docker info --format={{.LiveRestoreEnabled}} | grep -qx true';
const ACCESS_CONTROL = ['authorization-plugins', 'group', 'tlscacert', 'tlsverify'];

/** Other containers may need the engine, and its data is only reachable with the same settings. */
export const KEPT = { remove: 'keep' } as const;

function packagesOf(host: Host, { isVendors, isOurs }: Engine): readonly string[] {
  const { id, version } = requireFact(host.facts.os);
  return byFamily(host, {
    debian: isVendors ? [] : ['docker.io', ...(id === 'debian' && Number(version) !== 12 ? ['docker-cli'] : [])],
    // From Docker's repository, which the site must add.
    rhel: isOurs ? ['docker-ce'] : [],
  });
}

function configFile({ settings, declaredKeys, removedKeys }: Engine): readonly Declared[] {
  if (declaredKeys === null && Object.keys(settings).length === 0) return [];
  const keys = settings as Readonly<Record<string, never>>;
  const removal = removedKeys.length > 0 && { absentKeys: [...removedKeys] };
  // The engine rejects an empty file.
  const seed = Object.keys(keys).length === 0 && { seed: '{}\n' };
  return [file('/etc/docker/daemon.json', { format: 'json', keys, ...seed, ...removal, validate: VALIDATE, ...KEPT })];
}

/** The agent never releases the keys of a kept file, so the role records its own. */
const keysFile = ({ declaredKeys }: Engine): readonly Declared[] =>
  declaredKeys === null
    ? []
    : [file('/etc/docker/rolecall-keys', { content: declaredKeys.map((key) => `${key}\n`).join('') })];

/** The engine that shuts down decides whether its containers keep running. */
const enableLiveRestore = (): Declared =>
  command('turn on live-restore before Docker restarts', { argv: RELOAD, unless: ['sh', '-c', HAS_LIVE_RESTORE] });

export function engineResources(host: Host, engine: Engine): readonly Declared[] {
  const { isOurs, settings, restartFile, restarts, wasEdited, hasLiveRestore } = engine;
  const config = configFile(engine);
  // daemon.json has both kinds of settings, so a file with only the restart settings triggers the restart.
  const trigger =
    restartFile === null ? [] : [file('/etc/docker/rolecall-restart.json', { content: restartFile, mode: 0o600 })];
  return [
    directory('/etc/docker', KEPT),
    ...(isOurs
      ? [file('/etc/docker/rolecall-defaults', { content: "This engine has Rolecall's default settings.\n", ...KEPT })]
      : []),
    // On its first start, the engine creates its data directory and changes the firewall.
    ...packagesOf(host, engine).map((name) => pkg(name, { start: false, ...KEPT })),
    ...config,
    ...trigger,
    ...keysFile(engine),
    // The start guard may refuse many times before a late volume is mounted.
    unit('docker.service', { dropIn: 'keep-trying', content: '[Unit]\nStartLimitIntervalSec=0\n' }),
    ...(hasLiveRestore && restartFile !== null ? [enableLiveRestore()] : []),
    service('docker', {
      enabled: true,
      running: true,
      restartOn: wasEdited ? [...trigger, ...config] : trigger,
      reloadOn: wasEdited ? [] : config,
      reloadCommand: RELOAD,
      undoFailedRestart: {
        unlessChanged: [...STORAGE, ...ACCESS_CONTROL].map((key) => `${key}=${canonical(settings[key]) ?? ''}`),
      },
      ...(restarts && !hasLiveRestore && { mayStop: ['container/*'] }),
      ...KEPT,
    }),
    readBack(settings),
  ];
}
