import { containsSecret, type Declared, type Host, wait } from '@rolecall/roles';
import { task } from './config.ts';
import { flatten } from './live-settings.ts';
import type { Params } from './params.ts';
import type { Decision } from './topology.ts';

/**
 * A newer version may have migrated the data, and earlier security settings may grant access that the site revokes.
 * The role's scripts would keep using the new HTTP port.
 */
export function undoPolicy({ server, ports, settings }: Params) {
  const security = flatten(settings).filter(([name]) => /^(xpack|plugins)\.security\./.test(name));
  if (security.some(([name, value]) => /pass|secret/.test(name) || containsSecret(value))) return false;
  return { unlessChanged: [server.version, `${ports.http}`, ...security.map((setting) => setting.join('='))] };
}

/**
 * Detects a crash before the next command runs, because the agent undoes nothing after a command. A single wait could
 * not fail early, and would leave the node down for as long as a slow start may take.
 */
export const awaitRestart = ({ name }: Host, { nodes }: Decision): readonly Declared[] =>
  nodes.includes(name)
    ? [
        wait('Elasticsearch has started or exited', { command: [...task('started-or-exited')], timeoutMs: 300_000 }),
        wait('Elasticsearch responds', { command: [...task('started')], timeoutMs: 10_000 }),
      ]
    : [];
