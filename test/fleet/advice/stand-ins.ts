import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { addArtifacts } from '../harness/commands.ts';
import { offerPackages } from '../kinds/tiny-packages.ts';
import type { Subject } from './row.ts';

/** With the package that depends on them, they exceed the limit of a transaction by one. */
const PARTS = Array.from({ length: 1500 }, (_, index) => `part${index}`);

const BUILD_PARTS = `mkdir -p /srv/parts /root/part/DEBIAN; cd /srv/parts
for name in ${PARTS.join(' ')}; do
  printf 'Package: %s\\nVersion: 1\\nArchitecture: all\\nMaintainer: a test\\nDescription: none\\n' $name >/root/part/DEBIAN/control
  dpkg-deb -Znone -b /root/part $name.deb >/dev/null
  cat /root/part/DEBIAN/control
  printf 'Filename: ./%s.deb\\nSize: %s\\nSHA256: %.64s\\n\\n' $name $(stat -c %s $name.deb) "$(sha256sum $name.deb)"
done >Packages
echo 'deb [trusted=yes] file:/srv/parts ./' >/etc/apt/sources.list.d/parts.list
apt-get update -o Dir::Etc::sourcelist=/etc/apt/sources.list.d/parts.list -o Dir::Etc::sourceparts=- -o APT::Get::List-Cleanup=0`;

const LARGE_TRANSACTION: Subject = {
  name: 'large-transaction',
  prepare: (host) => offerPackages(host, [{ name: 'whole', version: '1', fields: { Depends: PARTS.join(', ') } }]),
  rows: [
    {
      advice: 'run apt for too many packages',
      provoke: BUILD_PARTS,
      site: "sdk.pkg('whole')",
      says: 'Run apt on the host for a change of this size',
      follow: 'apt-get install -y -o Dpkg::Options::=--force-unsafe-io whole >/dev/null',
      probe: "dpkg -l whole 'part[0-9]*' | grep -c ^ii",
      expected: '1501',
    },
  ],
};

/** A real node takes long to build, so the row ends with a plan, which does not start the program. */
const PROGRAM = '#!/bin/sh\n';
const RELEASE = { version: '0.10.1', sha256: createHash('sha256').update(PROGRAM).digest('hex') };

const WAKU: Subject = {
  name: 'waku',
  role: 'waku',
  rows: [
    {
      advice: 'disable another node',
      async provoke({ fleet, run, site }) {
        const path = `${site({})}.program`;
        writeFileSync(path, PROGRAM);
        await addArtifacts(fleet, path);
        await run(`cp /bin/sleep /usr/local/bin/waku
          printf '[Service]\\nExecStart=/usr/local/bin/waku infinity\\n[Install]\\nWantedBy=multi-user.target\\n' >/etc/systemd/system/waku.service
          systemctl enable --now waku`);
      },
      site: { release: RELEASE, cluster: 16 },
      command: (_, site) => ['plan', site],
      isUnapplied: true,
      says: 'systemctl disable --now waku.service, and delete /etc/systemd/system/waku.service',
      follow: 'systemctl disable --now waku.service; rm /etc/systemd/system/waku.service',
      probe: 'systemctl show -P ActiveState waku',
      expected: 'inactive',
    },
  ],
};

export const STAND_INS: readonly Subject[] = [WAKU, LARGE_TRANSACTION];
