import { join } from 'node:path';
import { type Fleet, out } from '../../harness/fleet.ts';
import { LEDGER } from '../ledger.ts';
import type { BackupSubject } from '../subject.ts';

export const IMPORT_LEDGER = `import { ledger } from '${join(import.meta.dirname, '../ledger.ts')}';`;

const onAll = (fleet: Fleet, hosts: readonly string[], script: string): Promise<readonly string[]> =>
  Promise.all(
    hosts.map((host, index) =>
      out(fleet.host(host), 'runuser', '-u', 'ledger', '--', 'sh', '-ec', `cd ${LEDGER}; ${script}`, `${index + 1}`),
    ),
  );

export const subject: BackupSubject = {
  use: 'ledger',
  size: 2,
  // Gives the role's account another number on the new hosts.
  async prepare(fleet, hosts) {
    for (const host of hosts.filter((name) => name.startsWith('new-')))
      await out(fleet.host(host), 'useradd', '-r', 'other');
  },
  site: async (_, hosts) => ({ imports: [IMPORT_LEDGER], use: `ledger.on(${JSON.stringify(hosts)});` }),
  fill: async (fleet, hosts) =>
    void (await onAll(fleet, hosts, 'for n in $(seq 100); do echo $((n * $0)) >entry-$n; done')),
  change: async (fleet, hosts) => void (await onAll(fleet, hosts, 'rm entry-1 entry-2; echo 7 >entry-new')),
  count: (fleet, hosts) =>
    onAll(
      fleet,
      hosts,
      `find . -name 'entry-*' -user ledger | xargs cat | awk '{ s += $1 } END { printf "%d %d", NR, s }'`,
    ),
  filled: ['100 5050', '100 10100'],
  drilled: /restore verified: 100 entries/,
};
