import type { HostGroup, HostHealth } from '@rolecall/protocol';

/** The label of each state, most urgent first. */
export const HEALTH_LABELS: Readonly<Record<HostHealth, string>> = {
  failed: 'Failed',
  drifted: 'Drifted',
  offline: 'Offline',
  unknown: 'Unknown',
  ok: 'OK',
  unmanaged: 'No roles',
};

export const HEALTH_STATES = Object.keys(HEALTH_LABELS) as readonly HostHealth[];

/** Returns a group's hosts in one state, or all of them in the order of `HEALTH_STATES`. */
export const hostsIn = ({ hosts }: HostGroup, only = ''): readonly string[] =>
  HEALTH_STATES.filter((state) => only === '' || only === state).flatMap((state) => hosts[state] ?? []);
