import {
  ask,
  assert,
  type Declared,
  defineRole,
  directory,
  distributionOf,
  file,
  type Host,
  type RawAnswers,
  RoleError,
  wait,
} from '@rolecall/roles';
import { chrony } from './chrony.ts';
import { type Decision, decide, keptOn, queryNtpClients } from './clients.ts';
import { clockSyncScript } from './in-step-program.ts';
import { type Params, params } from './params.ts';
import { IN_STEP } from './paths.ts';
import { timesyncd } from './timesyncd.ts';

/** Returns the sync check command. Without any servers, the source host's clock is correct by definition. */
const syncCheckCommand = ({ name }: Host, { maxOffset, source, servers }: Params): readonly string[] => [
  IN_STEP,
  String(maxOffset / 1000),
  ...(name === source && servers.length === 0 ? ['alone'] : []),
];

/** Returns false in a container, where only the host machine may set the clock. */
function steersClock({ facts }: Host): boolean {
  const { virtualisation } = facts;
  return virtualisation === undefined || 'unknown' in virtualisation || !virtualisation.container;
}

function validate(peers: readonly Host[], { servers, source }: Params): void {
  if (source !== undefined && !peers.some(({ name }) => name === source)) {
    throw new RoleError('bad_params', `\`source\` is ${source}, which is not one of this role's hosts`);
  }
  if (source === undefined && servers.length === 0) {
    throw new RoleError(
      'bad_params',
      'no time source is configured: set `servers`, or set `source` to one of the hosts',
    );
  }
}

const program = (given: Params): readonly Declared[] => [
  directory('/usr/local/lib/rolecall'),
  file(IN_STEP, { content: clockSyncScript(given), mode: 0o755 }),
];

/** Evaluates the sync check. On failure, the last line of output describes the measurement. */
const checkOffset = ({ exitCode, stdout, stderr }: RawAnswers['command']): boolean | string =>
  exitCode === 0 || (stdout || stderr).trim().split('\n').at(-1) || `the command exited with code ${exitCode}`;

/** Fails on a host that was offline during planning, because it may have NTP clients that were not detected. */
const offlineAssertion = ({ name }: Host, { hosts }: Decision): readonly Declared[] =>
  hosts === undefined || hosts[name] !== undefined
    ? []
    : [
        assert(`${name} was checked for time clients during planning`, {
          command: ['false'],
          hint: 'The host was offline during planning. Apply again.',
        }),
      ];

/** Keeps clocks synchronized. Dependent roles start only after the offset has been verified. */
export const timeSync = defineRole({
  name: 'time-sync',
  params,
  needs: {
    families: { debian: 'tested', rhel: 'tested' },
    listens: [{ name: 'ntp', port: 123, transport: 'udp', unit: 'chrony.service', unitOnRhel: 'chronyd.service' }],
  },
  observe: { serves: queryNtpClients },
  decide: ({ params, answers }): Decision => decide(params, answers.serves),
  resources: ({ params, host, peers, decided }) => {
    validate(peers, params);
    if (params.program !== 'chrony' && distributionOf(host).family === 'rhel')
      throw new RoleError('bad_params', `${host.name} is of the RHEL family, which has only chrony: omit \`program\``);
    const on = { steers: steersClock(host), kept: keptOn(host.name, decided) };
    return [
      ...offlineAssertion(host, decided),
      ...program(params),
      ...(params.program === 'chrony' ? chrony(host, peers, params, on) : timesyncd(params, on.steers)),
      // Checked on every plan, so a clock that has drifted blocks dependent roles until it recovers.
      wait('the clock is synchronised', { command: [...syncCheckCommand(host, params)], timeoutMs: params.patience }),
    ];
  },
  probe: ({ host, params }) => ask.command(syncCheckCommand(host, params), { until: checkOffset }),
  outputs: ({ host, params }) => ({ address: host.address, serves: host.name === params.source }),
});
