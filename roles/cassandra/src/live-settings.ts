import { containsSecret, type Declared, liveSettings, programText } from '@rolecall/roles';
import type { Member } from './installation.ts';
import type { Params } from './params.ts';

export const LIVE_SETTINGS_PROGRAM = programText(new URL('./live-settings.sh', import.meta.url));

/** Each release prints lists and tables differently, and Cassandra replaces some numbers below 1 with its own choice. */
export const isComparable = ([name, value]: readonly [string, unknown]): boolean =>
  typeof value !== 'object' &&
  !/password|secret/.test(name) &&
  !containsSecret(`${value}`) &&
  // A throughput of 0 means no limit, and nodetool can change it.
  !(name.includes('throughput') ? /^-\d+$/ : /^(0|-\d+)$/).test(`${value}`);

/** Compares `settings` with the running server, on which nodetool can change them. */
export function settingsInEffect({ host, params, decided }: Member): readonly Declared[] {
  // 3.11 has no virtual tables. A new member may not accept logins until others have joined.
  if (params.release.version.startsWith('3.') || !decided.members.includes(host.name)) return [];
  const declared = Object.entries(params.settings)
    .filter(isComparable)
    .map(([name, value]) => [name, `${value}`] as const);
  return [
    liveSettings('cassandra', {
      expected: Object.fromEntries(declared),
      command: ['sh', '-c', LIVE_SETTINGS_PROGRAM, 'live-settings', declared.map((row) => row.join('\t')).join('\n')],
      waitingFor: 'a restart of cassandra, unless an option in `jvm` overrides it',
    }),
  ];
}

/** Lists the settings that `settingsInEffect` omits, so that plans can report changes to them. */
export function unverified({ release, settings }: Params): { readonly unverifiedSettings?: readonly string[] } {
  const names = Object.keys(settings).filter(
    (name) => release.version.startsWith('3.') || !isComparable([name, settings[name]]),
  );
  return names.length === 0 ? {} : { unverifiedSettings: names };
}
