import type { LabHost } from '../../lab/lab.ts';
import { out } from '../harness/fleet.ts';
import { offerRpms, readFixture, streamsOf } from './rpms.ts';

const REMOVE_DEBIAN_LAYOUT = `rm -rf /etc/{nginx,chrony,redis,postgresql*,default/prometheus*} /var/lib/postgresql /usr/bin/{psql,pg_*} \
  /usr/lib/systemd/system/{nginx,chrony,redis,postgresql,prometheus}* /usr/share/nginx/html/*
systemctl daemon-reload`;

/** Deletes the configuration and units of Debian's packages, and offers RPMs that have RHEL's instead. A real RHEL needs none. */
export async function offerStandIns(host: LabHost): Promise<void> {
  if ((await host.exec(['test', '-d', '/var/lib/dpkg'])).exitCode !== 0) return;
  await out(host, 'bash', '-ec', REMOVE_DEBIAN_LAYOUT);
  const empty = ['postgresql-contrib', 'git', 'ca-certificates'].map((name) => ({ name, version: '1' }));
  const langpack = { name: 'glibc-langpack-de', version: '1', post: 'localedef -i de_DE -f UTF-8 de_DE.UTF-8' };
  await offerRpms(host, [readFixture('stand-ins.spec'), langpack, ...empty], {
    'modules.yaml': streamsOf('postgresql', ['15']),
  });
}
