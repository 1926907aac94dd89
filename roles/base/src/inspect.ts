import { ask, type Distribution, programText, type RawAnswers } from '@rolecall/roles';
import { type Logins, readLogins } from './logins.ts';
import type { Params } from './params.ts';
import { sshdConf } from './ssh.ts';
import { type ExistingSettings, parseExistingSettings } from './take-over.ts';

const LOGINS = programText(new URL('./logins.sh', import.meta.url));
const LOGIN_ACCOUNTS = programText(new URL('./login-accounts.sh', import.meta.url));
const EXISTING_SETTINGS = programText(new URL('./existing-settings.sh', import.meta.url));
const FAMILY_SETTINGS = {
  debian: programText(new URL('./existing-settings-debian.sh', import.meta.url)),
  rhel: programText(new URL('./existing-settings-rhel.sh', import.meta.url)),
};

/** Runs both scripts in one probe, because starting a program with full read access costs more than the scripts do. */
const INSPECT = programText(new URL('./inspect.sh', import.meta.url));

const PROBE_TIMEOUT_MS = 60_000;

/** The probed state of a host. */
export interface Found {
  readonly there: ExistingSettings;
  /** Omitted if sshd is not installed. */
  readonly logins?: Logins;
  /** The error message, if the probe failed. */
  readonly failed?: string;
}

function parseProbe({ exitCode, stdout, stderr }: RawAnswers['command']): Found {
  const [there = '', logins = ''] = stdout.split('\n--\n');
  const known = readLogins(logins);
  const failed =
    exitCode === 0 ? {} : { failed: stderr.trim().split('\n').at(-1) || `the command exited with code ${exitCode}` };
  return { there: parseExistingSettings(there), ...(known && { logins: known }), ...failed };
}

/** Returns a read-only probe of a host's SSH access and existing settings. */
export const look = ({ admins, ssh }: Params, family: Distribution['family'] = 'debian') =>
  ask.command(
    [
      'sh',
      '-c',
      INSPECT,
      'inspect',
      EXISTING_SETTINGS,
      FAMILY_SETTINGS[family],
      LOGINS,
      LOGIN_ACCOUNTS,
      sshdConf({ ...ssh, users: undefined }),
      ...admins.map(({ name }) => name),
    ],
    {
      reads: 'everything',
      timeoutMs: PROBE_TIMEOUT_MS,
      parse: parseProbe,
    },
  );
