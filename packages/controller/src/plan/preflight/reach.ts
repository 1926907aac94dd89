import type { Reached } from '@rolecall/protocol';
import { type RequiredConnection, requiredConnections } from './connections.ts';
import { showPort } from './listening.ts';
import { addressOf, type Check, type Found, placeOf, type Subject } from './subject.ts';

/** Checks that every host can reach the ports that it needs, in the required direction. */
export const checkReach: Check = (subject) => {
  const tried = new Map(subject.measured.reached.map((result) => [keyOf(result), result]));
  const ways = requiredConnections(subject);
  const untested = ways.filter((way) => {
    const { is } = tried.get(keyOf(way)) ?? { is: 'unknown' };
    return is === 'unknown' && [way.from, way.to].every((host) => subject.measured.hosts[host]?.facts != null);
  });
  return [
    ...ways.flatMap((way) => notReached(subject, way, tried.get(keyOf(way)))),
    ...untried(untested, ways.length, tried),
  ];
};

const keyOf = ({ from, to, transport, port }: Pick<RequiredConnection, 'from' | 'to' | 'transport' | 'port'>): string =>
  `${from} ${to} ${transport} ${port}`;

function notReached(subject: Subject, way: RequiredConnection, tried: Reached | undefined): Found[] {
  if (tried === undefined || tried.is === 'open' || tried.is === 'unknown') return [];
  const { from, to, use } = way;
  const answer = tried.is === 'silent' ? 'no response (packets are dropped)' : 'connection rejected in transit';
  return [
    {
      code: 'not_reached',
      host: from,
      use,
      what: `${from} → ${to} ${showPort(way)}`,
      measured: answer,
      wanted: `open for ${use}`,
      todo: `allow ${showPort(way)} from ${addressOf(subject, from) ?? from}, inbound on ${to} and outbound on ${from}`,
      at: placeOf(subject, to),
    },
  ];
}

function untried(untested: readonly RequiredConnection[], total: number, tried: ReadonlyMap<string, Reached>): Found[] {
  const [first] = untested;
  if (first === undefined) return [];
  const why = tried.get(keyOf(first))?.why;
  return [
    {
      code: 'not_measured',
      severity: 'warning',
      what: 'connectivity between hosts',
      measured: `${untested.length} of ${total} not tested, starting with ${first.from} → ${first.to} ${showPort(first)}${why === undefined ? '' : ` (${why})`}`,
      wanted: 'tested',
      todo:
        why === undefined
          ? 'run preflight again once both hosts are connected'
          : 'check that no firewall blocks these connections',
    },
  ];
}
