import { postgresql } from '@rolecall/postgresql';
import { defineSite, z } from '@rolecall/roles';
import { controller } from './controller.ts';

const CONTROLLERS = ['ctl-1', 'ctl-2', 'ctl-3'];

/** Three controllers that share one PostgreSQL database. */
export default defineSite({
  name: 'controllers',
  parameters: z.object({ sha256: z.string().length(64).describe("the checksum of Rolecall's Debian package") }),
  hosts: { 'db-1': {}, 'ctl-1': {}, 'ctl-2': {}, 'ctl-3': {} },
  use: ({ host, secret, parameters: { sha256 } }) => {
    const password = secret('controllers/database', { generate: 32 });
    const clients = CONTROLLERS.map((name) => host(name).address);
    const db = postgresql.on('db-1', { databases: { rolecall: { password, clients } } });
    controller.on(CONTROLLERS, {
      sha256,
      databaseAddress: db.output.address,
      password,
      secretsKey: secret('controllers/key'),
    });
  },
});
