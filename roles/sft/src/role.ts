import {
  act,
  ask,
  command,
  container,
  type Declared,
  defineRole,
  directory,
  file,
  forHost,
  type Host,
  hostPort,
  pkg,
  refuseUnknownHosts,
  service,
  unit,
} from '@rolecall/roles';
import { MEMBER_PROGRAM } from './member-program.ts';
import { type Params, params } from './params.ts';
import { FOLDER, MEMBER, RELAY_SECRET, RUNNING_SETTINGS, SETTINGS, UID } from './paths.ts';
import { cannot, drain, recipes } from './recipes.ts';

const urlOf = (host: Host, { url }: Params): string => forHost(url, host, 'url');
const metricsOf = ({ address }: Host, { ports }: Params): string =>
  `http://${hostPort(address, ports.metrics)}/metrics`;

/** Returns the arguments for sftd. The secret is passed in a file, because any user can read a command line. */
function sftdArgs(host: Host, given: Params): readonly string[] {
  const { ports, relay, addresses } = given;
  return [
    ...['-I', host.address, '-p', `${ports.requests}`],
    ...['-M', host.address, '-r', `${ports.metrics}`],
    ...['-A', addresses[host.name] ?? host.address],
    ...['-u', urlOf(host, given)],
    ...(relay === undefined ? [] : ['-t', relay.uri, '-s', RELAY_SECRET]),
    ...given.arguments,
  ];
}

function sftdContainer(host: Host, given: Params): Declared {
  const { image, archive, engine, openFiles, options } = given;
  return container('sftd', {
    image,
    ...(archive === undefined ? {} : { archive }),
    engine,
    network: 'host',
    user: `${UID}:${UID}`,
    volumes: [`${FOLDER}:${FOLDER}:ro`],
    options: ['--log-driver=none', '--cap-drop=ALL', `--ulimit=nofile=${openFiles}:${openFiles}`, ...options],
    command: [...sftdArgs(host, given)],
    stopSeconds: 3,
  });
}

const COPY_SETTINGS = ['/bin/cp', SETTINGS, RUNNING_SETTINGS];

/**
 * The unit copies the settings on every start. This covers an sftd that was started by an older release, and must run
 * before the settings change.
 */
const recordRunningSettings = (): Declared =>
  command('record the settings of the running sftd', {
    argv: COPY_SETTINGS,
    unless: ['test', '-e', RUNNING_SETTINGS, '-o', '!', '-e', SETTINGS],
    onInterrupted: 'rerun',
  });

/** Runs sftd, which forwards audio and video between the participants of a conference call. */
export const sft = defineRole({
  name: 'sft',
  params,
  needs: {
    families: { debian: 'tested' },
    cpusFor: { param: 'users', each: 100 },
    memory: '512MiB',
    listens: [
      { name: 'requests', port: 8585, param: 'ports.requests', unit: 'sftd.service' },
      { name: 'metrics', port: 49_090, param: 'ports.metrics', unit: 'sftd.service' },
    ],
  },
  cluster: { apartBy: 'server', maxUnavailable: 1 },
  drain: ({ params: given }) => drain(given),
  undrain: () => [act.command([MEMBER, 'undrain'], { name: 'accept new calls again' })],
  resources: ({ params: given, host, peers }) => {
    refuseUnknownHosts(given.addresses, peers, 'addresses');
    const secret =
      given.relay && file(RELAY_SECRET, { content: `${given.relay.secret}\n`, owner: `${UID}`, mode: 0o400 });
    const program = sftdContainer(host, given);
    return [
      // Docker is not installed here. It has several package sources, and one must not replace another.
      ...(given.engine === 'podman' ? [pkg('podman')] : []),
      pkg('curl'),
      directory(FOLDER),
      ...(secret === undefined ? [] : [secret]),
      recordRunningSettings(),
      file(SETTINGS, { content: `engine=${given.engine}\nmetrics=${metricsOf(host, given)}\n` }),
      directory('/usr/local/lib/rolecall'),
      file(MEMBER, { content: MEMBER_PROGRAM, mode: 0o755 }),
      program,
      unit('sftd.service', { dropIn: 'rolecall', content: `[Service]\nExecStartPre=${COPY_SETTINGS.join(' ')}\n` }),
      service('sftd', {
        enabled: true,
        running: true,
        restartOn: [program, ...(secret === undefined ? [] : [secret])],
        restart: 'later',
      }),
    ];
  },
  probe: () => ask.command([MEMBER, 'answers']),
  recipes,
  recipeOptions: {},
  cannot,
  outputs: ({ params: given, host }) => ({
    url: urlOf(host, given),
    address: host.address,
    port: given.ports.requests,
    metrics: { job: 'sft', address: host.address, port: given.ports.metrics },
  }),
});
