import { aptRepository, defineRole, fileText, requireFact, z } from '@rolecall/roles';

/** Adds the PostgreSQL project's package repository, or a mirror of it. */
export const postgresqlPackages = defineRole({
  name: 'postgresql-packages',
  params: z.object({ repository: z.url() }),
  resources: ({ params, host }) => [
    aptRepository('pgdg', {
      uris: [params.repository],
      suites: [`${requireFact(host.facts.os).codename}-pgdg`],
      components: ['main'],
      key: fileText('files/apt.postgresql.org.asc'),
    }),
  ],
});
