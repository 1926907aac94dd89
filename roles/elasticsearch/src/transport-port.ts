import { type Answers, refuse, valuesByHost } from '@rolecall/roles';

/**
 * Rejects a new transport port in a cluster, because the first node to restart would look for the others on a port that
 * they do not have yet. `seeds` has each host's current seed file.
 */
export function checkTransportPort(seeds: Answers<string> | undefined, members: readonly string[], port: number): void {
  const current = valuesByHost(seeds)
    .filter(([host]) => members.includes(host))
    .flatMap(([, text]) => text.match(/(?<=:)\d+$/gm) ?? []);
  if (current.length < 2 || current.includes(`${port}`)) return;
  refuse(
    `cannot change ports.transport from ${current[0]} to ${port}, because a restarted node would not find the others. Restore the previous value`,
  );
}
