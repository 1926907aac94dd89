// Helpers for the subjects of PostgreSQL and MariaDB.
import { succeed } from '../harness/commands.ts';
import { type Fleet, out } from '../harness/fleet.ts';
import { code } from './params.ts';
import type { Observation, Server, Transition } from './subject.ts';

/** The names of two secrets. */
export const PASSWORDS = ['first', 'second'] as const;
export const [FIRST, SECOND] = PASSWORDS.map((name) => code(`secret('${name}')`));

export const passwordOf = (name: string): string => `${name}-correct-horse`;

export async function setPasswords(fleet: Fleet): Promise<void> {
  for (const name of PASSWORDS) await succeed(fleet, ['secrets', 'set', name], { input: passwordOf(name) });
}

export const RECIPE_REASONS = {
  replace: 'It only acts on a host that has lost its data.',
  restoring: 'Only the recipes restore and drill set it.',
};

/** Returns a transition for each setting. Each shows in the observation of the same name. */
export const settingTransitions = (
  batch: string,
  settings: Readonly<Record<string, readonly [unknown, unknown]>>,
): Record<string, Transition> =>
  Object.fromEntries(
    Object.entries(settings).map(([name, [a, b]]) => [`settings/${name}`, { a, b, shows: [name], batch }]),
  );

/** Parses lines of a name, a tab and a value. */
export const observationIn = (rows: string): Observation =>
  Object.fromEntries(
    rows
      .split('\n')
      .filter(Boolean)
      .map((row) => row.split('\t')),
  );

/** Returns a metric of the host's exporter, or '' if none runs. */
export async function metricOf({ host }: Server, port: number, name: string): Promise<string> {
  // The first scrape after a restart of the server may use a closed connection.
  const url = `127.0.0.1:${port}/metrics`;
  const { stdout } = await host.exec(['curl', '-s', url, url]);
  return stdout.split('\n').findLast((line) => line.startsWith(`${name} `)) ?? '';
}

/** Returns the calendars of the active timers that match a pattern. */
export async function calendarsOf({ host }: Server, pattern: string): Promise<string> {
  const shown = await out(host, 'systemctl', 'show', '--state=active', '-P', 'TimersCalendar', pattern);
  return (shown.match(/OnCalendar=[^;]*/g) ?? []).sort().join();
}
