import { type Declared, distributionOf, file, type Host, pkg, service, unit } from '@rolecall/roles';
import { otherTimeDaemons } from './daemons.ts';
import type { Params, Server } from './params.ts';

/** Serves the local clock if no upstream is reachable. The high stratum makes clients prefer any real source. */
const LOCAL_FALLBACK = 'local stratum 10';

const line = ({ address, port, pool, prefer }: Server): string =>
  [
    pool ? 'pool' : 'server',
    address,
    'iburst',
    ...(port === 123 ? [] : [`port ${port}`]),
    ...(prefer ? ['prefer'] : []),
  ].join(' ');

/**
 * After a power failure, the local time source may be the last host to come back. These options make chrony retry
 * within 32 seconds instead of minutes.
 */
const LOCAL_SOURCE_OPTIONS = 'iburst prefer minpoll 4 maxpoll 5';

/** Returns a host's time sources: the local `source` host first, then the site's servers. */
function sources(host: Host, peers: readonly Host[], { servers, source }: Params): readonly string[] {
  const first = host.name === source ? undefined : peers.find(({ name }) => name === source);
  const local = first === undefined ? [] : [`server ${first.address} ${LOCAL_SOURCE_OPTIONS}`];
  return [...local, ...servers.map(line)];
}

export interface OnHost {
  /** Whether the host may set its clock. False in a container. */
  readonly steers: boolean;
  /** Existing configuration lines about NTP clients, which are preserved. */
  readonly kept: readonly string[];
}

/**
 * Renders chrony.conf. The clock is stepped only just after startup, and slewed afterwards.
 *
 * Debian's `maxupdateskew 100` is omitted. With it, a restarted host's advertised error grows by one second per second
 * until its frequency estimate is that accurate, and no client would use it.
 */
export function chronyConf(host: Host, peers: readonly Host[], params: Params, on: OnHost): string {
  const others = peers.filter(({ name }) => name !== host.name);
  const kept = on.kept.filter((line) => host.name !== params.source || !line.startsWith('local'));
  return [
    '# Written by Rolecall.',
    ...sources(host, peers, params),
    ...(host.name === params.source ? [LOCAL_FALLBACK, ...others.map(({ address }) => `allow ${address}`)] : []),
    `driftfile ${distributionOf(host).chrony.driftFile}`,
    'makestep 1 3',
    ...(on.steers ? ['rtcsync'] : []),
    ...(kept.length === 0 ? [] : ['# As it was before:', ...kept]),
    '',
  ].join('\n');
}

/** A container shares the host machine's clock, so chrony must measure it but not set it. */
const measureOnlyDropIn = (optionsVariable: string): string => `[Unit]
ConditionCapability=

[Service]
ExecStart=
ExecStart=!/usr/sbin/chronyd -x $${optionsVariable}
`;

export function chrony(host: Host, peers: readonly Host[], params: Params, on: OnHost): readonly Declared[] {
  const { unit: name, config, optionsVariable } = distributionOf(host).chrony;
  const conf = file(config, { content: chronyConf(host, peers, params, on) });
  const dropIns = on.steers
    ? []
    : [unit(`${name}.service`, { dropIn: 'rolecall', content: measureOnlyDropIn(optionsVariable) })];
  return [
    pkg('chrony', { start: false, replaces: otherTimeDaemons('chrony') }),
    conf,
    ...dropIns,
    service(name, { enabled: true, running: true, restartOn: [conf, ...dropIns] }),
  ];
}
