import { siteText } from '../../faults/subject.ts';
import { out } from '../../harness/fleet.ts';
import type { Row } from '../row.ts';

const VOLUME = '$(timeout 60 docker volume inspect --format {{.Mountpoint}} items)';

export const row: Row = {
  unit: 'docker.service',
  // The lab mounts a directory of its own at /var/lib/docker.
  volume: '/srv/docker',
  cachedPackages: ['docker.io'],
  site: () =>
    siteText(
      ['h1'],
      "import { docker } from '@rolecall/docker';",
      "docker.on(members, { settings: { 'data-root': '/srv/docker' } });",
    ),
  stop: ({ host }) => out(host, 'sh', '-ec', 'systemctl reset-failed docker; systemctl stop docker.socket docker'),
  write: ({ host }, _first, last) => out(host, 'sh', '-ec', `docker volume create items; seq ${last} >${VOLUME}/items`),
  count: async ({ host }) => Number(await out(host, 'sh', '-ec', `wc -l <${VOLUME}/items`)),
};
