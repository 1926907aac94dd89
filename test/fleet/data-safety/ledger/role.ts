import { act, ask, check, defineRole, directory, file, programText, service, timer, unit } from '@rolecall/roles';

const PROGRAM = '/usr/local/bin/ledger';
const SCRIPT = programText(new URL('./ledger.sh', import.meta.url));

/** A role as a user would write it from docs/how-to/roles/declare-data.md. */
export const ledger = defineRole({
  name: 'ledger',
  data: () => ({ name: 'ledger', unit: 'ledger.service', paths: ['/var/lib/ledger'], count: [PROGRAM, 'count'] }),
  resources: () => [
    directory('/var/lib/ledger', { mode: 0o750 }),
    directory('/var/backups/ledger'),
    file(PROGRAM, { content: SCRIPT, mode: 0o755 }),
    unit('ledger.service', {
      content: `[Service]\nExecStart=${PROGRAM} serve\n[Install]\nWantedBy=multi-user.target\n`,
    }),
    service('ledger', { enabled: true, running: true }),
    timer('ledger-backup', { argv: [PROGRAM, 'backup'], calendar: 'daily' }),
  ],
  jobs: () => [
    check('first-backup', {
      done: ask.command(['sh', '-c', 'ls /var/backups/ledger/*.dump'], { reads: 'everything' }),
      run: [act.startTimer('ledger-backup')],
    }),
  ],
});
