import { siteText } from '../../faults/subject.ts';
import { out } from '../../harness/fleet.ts';
import { addProgramArchive } from '../program-archive.ts';
import type { Row } from '../row.ts';

const ITEMS = '/var/lib/notes/store/items';
const PROGRAM = '#!/bin/sh -e\ntouch index/words store/items\nexec sleep infinity\n';
const DEFINITION = `import { z } from '@rolecall/roles';
import { defineServiceSet } from '@rolecall/service-set';

const notes = defineServiceSet({
  name: 'notes',
  program: 'notes',
  settings: z.object({}),
  services: { index: { keepsData: true }, store: { keepsData: true } },
  configFile: 'notes.json',
  config: () => '{}',
  words: () => [],
});`;

let sha256: string;

export const row: Row = {
  unit: 'notes.service',
  volume: '/var/lib/notes',
  async prepare(fleet) {
    sha256 = await addProgramArchive(fleet, 'notes', PROGRAM);
  },
  site: () =>
    siteText(
      ['h1'],
      DEFINITION,
      `notes.on(members, { mode: 'single', release: { version: '1', sha256: '${sha256}', strip: 0 }, settings: {} });`,
    ),
  write: ({ host }, _first, last) => out(host, 'sh', '-ec', `seq ${last} >${ITEMS}`),
  count: async ({ host }) => Number(await out(host, 'sh', '-ec', `systemctl is-active -q notes; wc -l <${ITEMS}`)),
};
