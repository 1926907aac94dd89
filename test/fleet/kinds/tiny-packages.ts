import { hash } from 'node:crypto';
import type { LabHost } from '../../lab/lab.ts';

/** A Debian package with little more than maintainer scripts. */
export interface TinyPackage {
  readonly name: string;
  readonly version: string;
  readonly recommends?: string;
  /** Further control fields, such as `Depends`. */
  readonly fields?: Readonly<Record<string, string>>;
  /** Content by path, without the leading slash. */
  readonly files?: Readonly<Record<string, string>>;
  /** Shell code by maintainer script name. */
  readonly scripts?: Readonly<Record<string, string>>;
}

/** Directory of the built packages, which are named NAME_VERSION_all.deb. */
export const REPOSITORY = '/srv/apt';

/** Builds packages on the host and adds them to apt as a local repository. */
export async function offerPackages(host: LabHost, packages: readonly TinyPackage[]): Promise<void> {
  for (const { name, version, recommends, fields, files = {}, scripts = {} } of packages) {
    const folder = `/srv/build/${name}_${version}/DEBIAN`;
    const control = {
      ...{ Package: name, Version: version, Architecture: 'all', Maintainer: 'a test', Description: 'none' },
      ...(recommends === undefined ? {} : { Recommends: recommends }),
      ...fields,
    };
    const text = Object.entries(control).map(([field, value]) => `${field}: ${value}\n`);
    await host.writeFile(`${folder}/control`, text.join(''));
    const sums = Object.entries(files).map(([path, content]) => `${hash('md5', content)}  ${path}\n`);
    if (sums.length > 0) await host.writeFile(`${folder}/md5sums`, sums.join(''));
    for (const [path, content] of Object.entries(files)) await host.writeFile(`${folder}/../${path}`, content);
    for (const [script, body] of Object.entries(scripts)) {
      await host.writeFile(`${folder}/${script}`, `#!/bin/sh\n${body}\n`, '755');
    }
  }
  await host.writeFile('/etc/apt/sources.list.d/kinds.list', `deb [trusted=yes] file:${REPOSITORY} ./\n`);
  const { exitCode, stdout, stderr } = await host.exec(['sh', '-ec', INDEX]);
  if (exitCode !== 0) throw new Error(`The packages could not be offered:\n${stdout}${stderr}`);
}

/** Refreshes only this repository, so the lists of the cached packages are preserved. */
const INDEX = `mkdir -p ${REPOSITORY}; cd ${REPOSITORY}
for folder in /srv/build/*; do dpkg-deb -b $folder .; done
for deb in *.deb; do
  dpkg-deb -f $deb
  printf 'Filename: ./%s\\nSize: %s\\nSHA256: %s\\n\\n' $deb $(stat -c %s $deb) $(sha256sum $deb | cut -d' ' -f1)
done >Packages
apt-get update -o Dir::Etc::sourcelist=/etc/apt/sources.list.d/kinds.list -o Dir::Etc::sourceparts=- -o APT::Get::List-Cleanup=0`;
