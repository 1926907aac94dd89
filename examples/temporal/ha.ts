import { defineSite } from '@rolecall/roles';
import { temporalDatabase } from './database.ts';
import { release } from './release.ts';
import { temporal } from './temporal.ts';

/** Runs all services in each of three processes, so that the cluster survives the loss of one. */
export default defineSite({
  name: 'temporal-example',
  hosts: { 'db-1': {}, 'app-1': {}, 'app-2': {}, 'app-3': {} },
  use: ({ secret }) => {
    const password = secret('temporal/database', { generate: 24 });
    const database = temporalDatabase.on(['db-1'], { release, password });
    temporal.on(['app-1', 'app-2', 'app-3'], {
      mode: 'ha',
      release,
      settings: { database: database.cluster, password },
    });
  },
});
