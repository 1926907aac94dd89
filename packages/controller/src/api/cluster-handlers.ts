import { hostname } from 'node:os';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Handlers } from '../contract/handler.ts';
import type { Parts } from './parts.ts';

/** API methods for the controllers that share a database. */
export const clusterHandlers = ({
  cluster,
  audit,
  url,
  version,
}: Pick<Parts, 'cluster' | 'audit' | 'url' | 'version'>): Handlers<'cluster.status' | 'cluster.handover'> => ({
  'cluster.status': () => {
    if (cluster !== undefined) return { database: 'postgres', controllers: [...cluster.members()] };
    const name = `${hostname()}:${new URL(url).port || 443}`;
    return {
      database: 'sqlite',
      controllers: [{ name, url, version, state: 'leader', seen: Date.now(), problem: null }],
    };
  },
  'cluster.handover': ({ to }, { operator }) => {
    if (cluster === undefined) {
      throw new ControllerError('no_standby', 'this controller uses SQLite, so it has no standbys', {
        hint: 'Move it to PostgreSQL first: controller data migrate --help',
      });
    }
    return cluster.handOver(to, ({ name }) => audit.record({ operator, verb: 'cluster.handover', subject: name }));
  },
});
