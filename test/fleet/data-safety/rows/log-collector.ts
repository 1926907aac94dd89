import { siteText } from '../../faults/subject.ts';
import { out } from '../../harness/fleet.ts';
import type { Row } from '../row.ts';

const FILE = '/var/log/collected/web-1/2026-05-04.log';

/** The collector has no client for reading, so the items are lines in one of its files. */
export const row: Row = {
  unit: 'log-collector.service',
  volume: '/var/log/collected',
  cachedPackages: ['rsyslog', 'rsyslog-relp'],
  site: () =>
    siteText(['h1'], "import { logCollector } from '@rolecall/log-shipping';", 'logCollector.on(members, {});'),
  write: ({ host }, _first, last) => out(host, 'sh', '-ec', `mkdir -p $(dirname ${FILE}); seq ${last} >${FILE}`),
  count: async ({ host }) =>
    Number(await out(host, 'sh', '-ec', `systemctl is-active -q log-collector; wc -l <${FILE}`)),
};
