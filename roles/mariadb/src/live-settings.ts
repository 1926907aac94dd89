import { containsSecret, type Declared, liveSettings, programText } from '@rolecall/roles';
import type { Server } from './decide.ts';
import { numberOf } from './option-values.ts';
import { OPTION_FILE, settingsOf } from './settings.ts';

const SCRIPT = programText(new URL('./live-settings.sh', import.meta.url));

/** Options that set a variable with another name. */
const VARIABLES: Readonly<Record<string, string>> = { default_time_zone: 'time_zone', key_buffer: 'key_buffer_size' };

const literal = (text: string): string => `'${text.replace(/['\\]/g, '$&$&')}'`;

function rowOf([name, value]: readonly [string, string]): string {
  const variable = VARIABLES[name] ?? name.replace(/^loose_/, '');
  return `SELECT '${name}', '${variable}', ${literal(value)}, ${numberOf(value) ?? 'NULL'}`;
}

/** Has the running server compare its variables with the role's settings. */
export function liveSettingsResources(server: Server): readonly Declared[] {
  // The server reports the port 0 with skip_networking, and neither of these can change while it runs.
  const { datadir: _, port: __, ...settings } = settingsOf(server);
  const entries = Object.entries(settings)
    .map(([name, value]) => [name, `${value}`.replaceAll('\t', ' ')] as const)
    .filter(([, value]) => !containsSecret(value));
  if (entries.length === 0) return [];
  return [
    liveSettings('MariaDB', {
      expected: Object.fromEntries(entries),
      command: ['sh', '-c', SCRIPT, 'live-settings', OPTION_FILE, entries.map(rowOf).join(' UNION ALL ')],
      waitingFor: 'a restart of mariadb',
    }),
  ];
}
