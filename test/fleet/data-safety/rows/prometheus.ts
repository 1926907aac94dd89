import { siteText } from '../../faults/subject.ts';
import { out } from '../../harness/fleet.ts';
import type { Row } from '../row.ts';

const DATA = '/var/lib/prometheus/metrics2';
/** Long before the samples that the server scrapes, but within its retention. */
const SAMPLE_TIME = Math.floor(Date.now() / 1000) - 86_400;
const QUERY = `http://127.0.0.1:9090/api/v1/query?query=item&time=${SAMPLE_TIME}`;

export const row: Row = {
  unit: 'prometheus.service',
  volume: '/var/lib/prometheus',
  cachedPackages: ['prometheus'],
  // A reinstalled system may give the account another id.
  prepareHost: (fleet, host) => out(fleet.host(host), 'sh', '-c', `[ ! -d ${DATA} ] || chown -R 4321:4321 ${DATA}`),
  site: () =>
    siteText(['h1'], "import { prometheus } from '@rolecall/prometheus';", 'prometheus.on(members, { scrape: [] });'),
  write({ host }, first, last) {
    const script = `seq -f 'item{number="%g"} 1 ${SAMPLE_TIME}' ${first} ${last} >/tmp/items
      echo '# EOF' >>/tmp/items
      systemctl stop prometheus
      runuser -u prometheus -- promtool tsdb create-blocks-from openmetrics /tmp/items ${DATA}
      systemctl reset-failed prometheus
      systemctl start prometheus`;
    return out(host, 'sh', '-ec', script);
  },
  count: async ({ host }) => JSON.parse(await out(host, 'curl', '-fsS', QUERY)).data.result.length,
};
