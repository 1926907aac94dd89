import { type Declared, file, pkg, postgresGrant, postgresUser, service } from '@rolecall/roles';
import type { Connection } from './params.ts';

const EXPORTER = 'prometheus-postgres-exporter';
export const EXPORTER_PORT = 9187;

/** Runs the exporter for the local server on `port`. Its user is created through `server`. */
export function exporterResources(port: number, server: Connection): readonly Declared[] {
  const source = `user=prometheus host=/run/postgresql port=${port} dbname=postgres`;
  const settings = file(`/etc/default/${EXPORTER}`, { format: 'equals', keys: { DATA_SOURCE_NAME: source } });
  return [
    postgresUser('prometheus', { server }),
    postgresGrant('prometheus', { role: 'pg_monitor', server, ...('service' in server && { remove: 'keep' }) }),
    pkg(EXPORTER, { start: false }),
    settings,
    service(EXPORTER, { enabled: true, running: true, restartOn: [settings] }),
  ];
}
