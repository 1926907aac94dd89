import { defineSite } from '@rolecall/roles';
import { temporalDatabase } from './database.ts';
import { release } from './release.ts';
import { temporal } from './temporal.ts';

/** Assigns hosts to each service separately, so that the services can be scaled independently. */
export default defineSite({
  name: 'temporal-example',
  hosts: { 'db-1': {}, 'app-1': {}, 'app-2': {}, 'app-3': {} },
  use: ({ secret }) => {
    const password = secret('temporal/database', { generate: 24 });
    const database = temporalDatabase.on(['db-1'], { release, password });
    temporal.on(['app-1', 'app-2', 'app-3'], {
      mode: 'scaled',
      release,
      place: { frontend: ['app-1'], history: ['app-2', 'app-3'], matching: ['app-3'], worker: ['app-1'] },
      settings: { database: database.cluster, password },
    });
  },
});
