import {
  ask,
  assert,
  type Declared,
  defineRole,
  firewall,
  limits,
  locale,
  pkg,
  RoleError,
  swap,
  timezone,
} from '@rolecall/roles';
import { type Decision, decide, FILES, type OnHost, UNTOUCHED } from './decide.ts';
import { journal } from './journal.ts';
import { kernel } from './kernel.ts';
import { look } from './look.ts';
import { type Params, params } from './params.ts';
import { people } from './people.ts';
import { refuseLockout, sshd } from './ssh.ts';
import { upgrades } from './upgrades.ts';

const SSH_PORT = 22;

function place({ timezone: zone, locale: name }: Params): readonly Declared[] {
  const spoken = name === undefined ? [] : [pkg('locales'), locale(name, { default: true })];
  return [pkg('tzdata'), ...(zone === undefined ? [] : [timezone(zone)]), ...spoken];
}

/** Whoever works on the host gets in before anything else does, wherever sshd listens. */
function packets({ firewall: given, ssh }: Params, { listens }: OnHost): readonly Declared[] {
  if (given === undefined) return [];
  const { sshFrom, ingress } = given;
  const ports = listens.length === 0 ? [ssh.port ?? SSH_PORT] : [...new Set(listens.map(({ port }) => port))];
  const login = { ports, comment: 'ssh', ...(sshFrom === undefined ? {} : { peers: sshFrom }) };
  return [pkg('nftables'), firewall('base', { ingress: [login, ...ingress] })];
}

/** What is not said is raised where it is lower, and never lowered. */
function sessions({ openFiles: given }: Params, { openFiles, raiseFiles, core }: OnHost): readonly Declared[] {
  const soft = given ?? (openFiles ? FILES : undefined);
  const hard = given ?? (openFiles && raiseFiles ? FILES : undefined);
  const values = (nofile: number | undefined) => ({
    ...(nofile === undefined ? {} : { nofile }),
    ...(core ? { core: 0 } : {}),
  });
  return soft === undefined && !core ? [] : [limits('*', { soft: values(soft), hard: values(hard) })];
}

/** What is known of a host; a host that was away when others were asked is left as it is. */
const found = ({ hosts }: Decision, host: string): OnHost | undefined =>
  hosts === undefined ? UNTOUCHED : hosts[host];

const wasAway = (host: string): Declared =>
  assert(`${host} was asked how people log in`, {
    command: ['false'],
    hint: 'It was away when this was planned. Apply again.',
  });

/** What all hosts of an installation have in common, whatever else stands on them. */
export const base = defineRole({
  name: 'base',
  params,
  observe: { found: ({ params }) => look(params) },
  decide: ({ params, peers, answers }): Decision => decide(params, peers, answers.found),
  resources: ({ params, host, decided }) => {
    const there = found(decided, host.name);
    const on = there ?? UNTOUCHED;
    if (on.refused !== undefined) throw new RoleError('bad_params', on.refused);
    // Where the host said who can log in, that was judged already; where it was not asked, nobody knows.
    if (there?.listens.length === 0) refuseLockout(params);
    return [
      ...(there === undefined ? [wasAway(host.name)] : []),
      ...place(params),
      // Those who are to get in are known before others are kept out.
      ...people(params, on),
      ...sshd(params, on.listens.length === 0 ? undefined : on),
      ...packets(params, on),
      ...sessions(params, on),
      ...kernel(params, on.sysctl),
      ...((params.swap ?? (on.swapOff ? 'off' : 'keep')) === 'off' ? [swap('all', { on: false })] : []),
      ...journal(params, on.journal),
      ...upgrades(params, on),
    ];
  },
  probe: ({ params, host, decided }) => {
    const [at] = found(decided, host.name)?.listens ?? [];
    return ask.tcp(at?.port ?? params.ssh.port ?? SSH_PORT, at?.host === undefined ? {} : { host: at.host });
  },
  outputs: ({ host }) => ({ address: host.address }),
});
