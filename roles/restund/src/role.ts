import {
  act,
  ask,
  command,
  container,
  type Declared,
  defineRole,
  directory,
  file,
  type Host,
  pkg,
  programText,
  service,
  sysctl,
  timer,
  unit,
  user,
  wait,
} from '@rolecall/roles';
import { coturnConfig, restundConfig } from './config.ts';
import { type Decision, decide, readEngine, readUid } from './decide.ts';
import { egress } from './egress.ts';
import { endsOf } from './ends.ts';
import { relaySettings } from './live-settings.ts';
import { hasLowPort, type Params, params } from './params.ts';
import {
  ACCOUNT,
  COTURN_CONFIG,
  FOLDER,
  PEM,
  RELAY,
  RELAY_SETTINGS,
  RESTUND_CONFIG,
  RUNNING_SETTINGS,
  USUAL_UID,
} from './places.ts';
import { cannot, drain, recipes } from './recipes.ts';
import { RELAY_PROGRAM } from './relay-program.ts';
import { readPorts } from './running.ts';
import { askExisting, KEEPS_SECRET } from './take-over.ts';

const CHECK_PEM = ['sh', '-c', programText(new URL('./check-pem.sh', import.meta.url)), 'check-pem', '{}'];

interface Context {
  readonly params: Params;
  readonly host: Host;
  readonly peers: readonly Host[];
  readonly decided: Partial<Decision>;
}

const uidOn = ({ host, decided }: Pick<Context, 'host' | 'decided'>): number => decided.uids?.[host.name] ?? USUAL_UID;

/** Renders the shell variables that relay.sh sources. */
function settings(context: Context): string {
  const { port, tls, relay, engine } = context.params;
  const { own } = endsOf(context.host, context.params);
  return [
    `address=${own}`,
    `port=${port}`,
    `tls_port=${tls?.port ?? ''}`,
    `first=${relay.first}`,
    `last=${relay.last}`,
    `uid=${uidOn(context)}`,
    `engine=${engine}`,
    '',
  ].join('\n');
}

/** Access is by owner only, because group IDs differ between host and container. */
const SECRET_FILE = { owner: ACCOUNT, group: 'root', mode: 0o400 } as const;

/** restund's image declares two volumes that the role does not use. Unless they are mounted, plans warn about lost data. */
const unusedVolumes = ({ options }: Params): readonly string[] =>
  ['/etc/restund.conf', '/etc/restund.auth']
    .filter((path) => !options.some((option) => option.includes(path)))
    .map((path) => `/dev/null:${path}:ro`);

/** Declares the container and its configuration file. Each server has its own file name. */
function server(context: Context): { readonly config: Declared; readonly run: Declared } {
  const { params, host } = context;
  const { image, archive, engine, openFiles, options } = params;
  const isCoturn = params.server === 'coturn';
  const path = isCoturn ? COTURN_CONFIG : RESTUND_CONFIG;
  const uid = uidOn(context);
  // The official coturn image sets this file capability on its binary, and execve fails if the bounding set lacks it.
  const capabilities = ['--cap-drop=ALL', ...(isCoturn || hasLowPort(params) ? ['--cap-add=NET_BIND_SERVICE'] : [])];
  const run = container('restund', {
    image,
    ...(archive === undefined ? {} : { archive }),
    engine,
    network: 'host',
    user: `${uid}:${uid}`,
    volumes: [`${FOLDER}:${FOLDER}:ro`, ...(isCoturn ? [] : unusedVolumes(params))],
    // The unit already sends the output to the journal, so the engine's log would duplicate it.
    options: ['--log-driver=none', ...capabilities, `--ulimit=nofile=${openFiles}:${openFiles}`, ...options],
    // coturn starts even if it cannot read its configuration. Without this flag, it would then be an open relay.
    command: isCoturn ? ['-c', path, '--use-auth-secret'] : ['-f', path],
    stopSeconds: 3,
  });
  const content = (isCoturn ? coturnConfig : restundConfig)(params, endsOf(host, params));
  const check = context.decided.takenOver?.includes(host.name) ? { validate: KEEPS_SECRET } : {};
  return { config: file(path, { content, ...check, ...SECRET_FILE }), run };
}

const COPY_SETTINGS = ['/bin/cp', RELAY_SETTINGS, RUNNING_SETTINGS];

/** The unit makes the copy at each start. A relay that an older release started gets it here, before the settings change. */
const recordRunningSettings = (): Declared =>
  command('record the settings of the running relay', {
    argv: COPY_SETTINGS,
    unless: ['test', '-e', RUNNING_SETTINGS, '-o', '!', '-e', RELAY_SETTINGS],
    onInterrupted: 'rerun',
  });

/** coturn can reload its certificate while running. restund reads it only at startup. */
const renewal = ({ server: program, tls }: Params): readonly Declared[] =>
  program === 'coturn' && tls !== undefined
    ? [command("reload the relay's certificate", { argv: [RELAY, 'renew'], unless: [RELAY, 'renewed'] })]
    : [];

const REFUSE_DRAIN = programText(new URL('./refuse-drain.sh', import.meta.url));

/** A drain comes before the resources, so a hand-made relay does not have the script yet. */
const requireTakenOver = () =>
  act.command(['sh', '-c', REFUSE_DRAIN], {
    name: 'check that the relay can be drained',
    unless: ['test', '-x', RELAY],
  });

/** An undo must not give revoked access back. */
const accessRules = ({ settings }: Params): readonly string[] =>
  Object.entries(settings)
    .filter(([name]) => /peer|auth|secret|password|^user(db)?$/.test(name))
    .map(([name, value]) => `${name}=${value}`);

/** Runs TURN relays for calls between clients that cannot connect directly. */
export const restund = defineRole({
  name: 'restund',
  params,
  needs: {
    families: { debian: 'tested' },
    cpus: 1,
    memory: '512MiB',
    listens: [
      { name: 'turn', port: 3478, param: 'port', unit: 'restund.service' },
      { name: 'turn-udp', port: 3478, param: 'port', transport: 'udp', unit: 'restund.service' },
      { name: 'turns', port: 5349, param: 'tls.port', optional: true, unit: 'restund.service' },
    ],
  },
  cluster: { apartBy: 'server', maxUnavailable: 1, minInProduction: 2 },
  observe: {
    uid: () => ask.command(['id', '-u', ACCOUNT], { parse: readUid }),
    engine: () => ask.file('/etc/systemd/system/restund.service', { parse: readEngine }),
    ports: () => ask.file(RUNNING_SETTINGS, { parse: readPorts }),
    existing: askExisting,
  },
  decide,
  drain: ({ params }) => [requireTakenOver(), ...drain(params)],
  undrain: () => [act.command([RELAY, 'undrain'], { name: 'accept new clients again' })],
  resources: (context) => {
    const { params, peers, decided }: Context = context;
    const uid = uidOn(context);
    const { tls, relay } = params;
    const { config, run } = server(context);
    const pem = tls && file(PEM, { content: `${tls.certificate}\n${tls.key}\n`, validate: CHECK_PEM, ...SECRET_FILE });
    const readAtStart = [config, ...(pem !== undefined && params.server === 'restund' ? [pem] : [])];
    return [
      ...(tls === undefined ? [] : [pkg('openssl')]),
      pkg('nftables'),
      // Docker is not installed here, because its packages come from several sources that conflict with each other.
      ...(params.engine === 'podman' ? [pkg('podman')] : []),
      user(ACCOUNT, { uid, system: true }),
      // ansible-restund gives it to the relay's account, but root runs a script that sources a file in it.
      directory(FOLDER, { owner: 'root' }),
      ...(pem === undefined ? [] : [pem]),
      config,
      recordRunningSettings(),
      file(RELAY_SETTINGS, { content: settings(context) }),
      directory('/usr/local/lib/rolecall'),
      file(RELAY, { content: RELAY_PROGRAM, mode: 0o755 }),
      egress(uid, peers, params, decided.outdated?.ranges),
      ...(params.server === 'restund'
        ? [sysctl('net.ipv4.ip_local_port_range', { value: `${relay.first} ${relay.last}` })]
        : []),
      run,
      // Stopping the relay ends any drain, so that it accepts clients after the next start.
      unit('restund.service', {
        dropIn: 'rolecall',
        content: `[Service]\nExecStartPre=${COPY_SETTINGS.join(' ')}\nExecStopPost=-${RELAY} undrain\n`,
      }),
      service('restund', {
        enabled: true,
        running: true,
        restartOn: [run, ...readAtStart],
        restart: 'later',
        // An undo would not restore the script's settings, so drains would watch the wrong ports.
        undoFailedRestart: { unlessChanged: [...settings(context).trim().split('\n'), ...accessRules(params)] },
        mayStop: decided.outdated?.listeners ?? [],
      }),
      // The unit counts as started long before the container runs.
      wait('the relay responds', { command: [RELAY, 'answers'] }),
      ...renewal(params),
      timer('restund-figures', { argv: [RELAY, 'figures'], calendar: 'minutely', timeoutMs: 30_000 }),
      relaySettings(uid, params),
    ];
  },
  probe: () => ask.command([RELAY, 'answers']),
  recipes,
  recipeOptions: {},
  cannot,
  outputs: ({ params, host }) => {
    const { public: address } = endsOf(host, params);
    return { address, port: params.port, tlsPort: params.tls?.port ?? null };
  },
});
