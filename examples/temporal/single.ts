import { defineSite } from '@rolecall/roles';
import { temporalDatabase } from './database.ts';
import { release } from './release.ts';
import { temporal } from './temporal.ts';

/** Runs all services in a single process. */
export default defineSite({
  name: 'temporal-example',
  hosts: { 'db-1': {}, 'app-1': {} },
  use: ({ secret }) => {
    const password = secret('temporal/database', { generate: 24 });
    const database = temporalDatabase.on(['db-1'], { release, password });
    temporal.on(['app-1'], { mode: 'single', release, settings: { database: database.cluster, password } });
  },
});
