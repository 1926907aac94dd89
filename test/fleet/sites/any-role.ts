import { acme } from '@rolecall/acme';
import { app } from '@rolecall/app';
import { docker } from '@rolecall/docker';
import { mariadb } from '@rolecall/mariadb';
import { nginx } from '@rolecall/nginx';
import { postgresql } from '@rolecall/postgresql';
import { defineSite, z } from '@rolecall/roles';

const ROLES = { acme, app, docker, mariadb, nginx, postgresql };

/** One role on one host, with parameters from the command line. `{ "secret": NAME }` stands for a secret. */
export default defineSite({
  name: 'any-role',
  parameters: z.object({
    role: z.enum(['acme', 'app', 'docker', 'mariadb', 'nginx', 'postgresql', 'none']),
    /** JSON after a colon, which keeps the command line from parsing it. */
    params: z.string(),
  }),
  hosts: { 'host-1': {} },
  use: ({ secret, parameters: { role, params } }) => {
    const revive = (_: string, value: { readonly secret?: string } | null) =>
      value?.secret ? secret(value.secret) : value;
    if (role !== 'none') ROLES[role].on(['host-1'], JSON.parse(params.slice(1), revive) as never);
  },
});
