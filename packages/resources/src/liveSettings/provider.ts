import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import type { Guard, Host } from '../contract/host.ts';
import type { Provider } from '../contract/provider.ts';
import { ending, lastLines, succeeded } from '../host/checked.ts';
import { runGuard } from '../host/run-guard.ts';
import type { LiveSettingsParams } from './resource.ts';

export interface LiveSettingsState {
  readonly isRead: true;
  readonly problems: readonly DiagnosticText[];
}

/** Warnings reach notifications and readers without access to files. Any other value could be a credential. */
const PUBLIC_VALUE = /^(-?[\d.]{1,20} ?[a-z]{0,3}|on|off|yes|no|true|false|)$/i;

const guardOf = ({ command, user, environment }: LiveSettingsParams): Guard => ({
  argv: command,
  as: { user, environment },
});

function compareSettings({ expected, waitingFor }: LiveSettingsParams, output: string): readonly DiagnosticText[] {
  const rows = new Map(output.split('\n').map((line) => [line.split('\t', 1)[0], line.split('\t').slice(1)]));
  return Object.entries(expected).flatMap(([name, declared]) => {
    const [value, reason] = rows.get(name) ?? [];
    if (value === undefined)
      return [diagnostic('check_skipped', `${name} could not be checked, because the service does not report it`)];
    if (value === declared) return [];
    const values =
      PUBLIC_VALUE.test(value) && PUBLIC_VALUE.test(declared) ? `: it is "${value}", not "${declared}"` : '';
    return [
      diagnostic('setting_not_loaded', `${name} is not in effect${values}, and waits for ${reason || waitingFor}`),
    ];
  });
}

async function findProblems(host: Host, params: LiveSettingsParams): Promise<readonly DiagnosticText[]> {
  if (Object.keys(params.expected).length === 0) return [];
  const unchecked = (reason: string): readonly DiagnosticText[] => [
    diagnostic('check_skipped', `the settings could not be checked: ${reason}`),
  ];
  try {
    const completed = await runGuard(host, guardOf(params));
    if (succeeded(completed)) return compareSettings(params, completed.stdout);
    return unchecked(lastLines(completed).at(-1) ?? `${params.command[0]} ${ending(completed)}`);
  } catch (error) {
    return unchecked(error instanceof Error ? error.message : String(error));
  }
}

export const liveSettingsProvider: Provider<LiveSettingsParams, LiveSettingsState> = {
  guardOf,
  want: () => ({ isRead: true }),
  read: (host, wanted) =>
    Promise.all(
      wanted.map(
        async (params) =>
          ({ is: 'present', state: { isRead: true, problems: await findProblems(host, params) } }) as const,
      ),
    ),
  findings: ({ problems }) => problems,
  async write() {},
  action: 'run',
  footprint: () => ({}),
  leavesNothing: true,
  async remove() {},
};
