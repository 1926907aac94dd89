import { siteText } from '../../faults/subject.ts';
import { out } from '../../harness/fleet.ts';
import { addProgramArchive } from '../program-archive.ts';
import type { Row } from '../row.ts';

const ITEMS = '/var/lib/app/items';

let sha256: string;

export const row: Row = {
  unit: 'app.service',
  volume: '/var/lib/app',
  async prepare(fleet) {
    sha256 = await addProgramArchive(fleet, 'serve', `#!/bin/sh -e\ntouch ${ITEMS}\nexec sleep infinity\n`);
  },
  site: () =>
    siteText(
      ['h1'],
      "import { app } from '@rolecall/app';",
      `app.on(members, { artifact: { version: '1', sha256: '${sha256}', format: 'tar.gz', strip: 0 }, command: ['./serve'] });`,
    ),
  write: ({ host }, _first, last) => out(host, 'sh', '-ec', `seq ${last} >${ITEMS}`),
  count: async ({ host }) => Number(await out(host, 'sh', '-ec', `systemctl is-active -q app; wc -l <${ITEMS}`)),
};
