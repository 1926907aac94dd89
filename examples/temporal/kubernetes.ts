import { defineSite } from '@rolecall/roles';
import { temporalDatabase } from './database.ts';
import { release } from './release.ts';
import { temporal } from './temporal.ts';

/** Runs each service in its own pods, in the Kubernetes cluster that control-1 has access to. */
export default defineSite({
  name: 'temporal-example',
  hosts: { 'db-1': {}, 'control-1': {} },
  use: ({ secret }) => {
    const password = secret('temporal/database', { generate: 24 });
    const database = temporalDatabase.on(['db-1'], { release, password, clients: 'all' });
    temporal.on(['control-1'], {
      mode: 'kubernetes',
      image: 'localhost/temporal:1.28.1',
      replicas: { frontend: 2 },
      settings: { database: database.cluster, password },
    });
  },
});
