import { homedir } from 'node:os';
import { join } from 'node:path';

/** Default data directory when running as root. */
export const ROOT_DATA = '/var/lib/rolecall-controller';

/**
 * Returns the controller's data directory. The argument takes precedence over `ROLECALL_DATA`. The default is
 * `/var/lib/rolecall-controller` for root and the XDG state directory for other users.
 */
export function dataFolder(
  override: string | undefined,
  environment: Readonly<Record<string, string | undefined>>,
): string {
  const configured = override ?? environment.ROLECALL_DATA;
  if (configured !== undefined) return configured;
  if (process.getuid?.() === 0) return ROOT_DATA;
  return join(environment.XDG_STATE_HOME ?? join(homedir(), '.local', 'state'), 'rolecall');
}

/** Only the data directory of a controller that uses PostgreSQL has this file. */
export const POSITION_FILE = 'database-position.json';
