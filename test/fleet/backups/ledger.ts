import { defineRole, directory, service, unit, user, z } from '@rolecall/roles';

export const LEDGER = '/var/lib/ledger';

/** A user's own role, which keeps one file for each entry. */
export const ledger = defineRole({
  name: 'ledger',
  params: z.object({ dumps: z.boolean().default(false) }),
  data: () => ({
    name: 'ledger',
    unit: 'ledger.service',
    paths: [LEDGER],
    count: ['sh', '-c', `echo entries $(ls ${LEDGER} | wc -l)`],
  }),
  backup: ({ params }) =>
    params.dumps
      ? { from: 'one', dump: ['sh', '-c', `cd ${LEDGER} && tar -c entry-*`], load: ['tar', '-xC', LEDGER] }
      : // The pattern is also the name of a directory above the data.
        { paths: [LEDGER], exclude: ['lib'] },
  resources: () => [
    user('ledger', { system: true }),
    directory(LEDGER, { owner: 'ledger' }),
    unit('ledger.service', {
      content: `[Service]\nExecStartPre=test ! -e ${LEDGER}/corrupt\nExecStart=sleep infinity\n[Install]\nWantedBy=multi-user.target\n`,
    }),
    service('ledger', { enabled: true, running: true }),
  ],
});
