import { readFileSync } from 'node:fs';
import type { LabHost } from '../../lab/lab.ts';
import { out } from '../harness/fleet.ts';

/** An RPM without files. Its release is `1.el9`. */
export interface TinyRpm {
  readonly name: string;
  readonly version: string;
  /** Further lines of the spec's preamble, such as `Requires: other`. */
  readonly tags?: readonly string[];
  readonly post?: string;
}

export interface RepositoryOptions {
  /** Signs the packages and the metadata with the key in `KEY_FILE`. */
  readonly signed?: boolean;
  /** Additional metadata by file name: `updateinfo.xml` or `modules.yaml`. */
  readonly metadata?: Readonly<Record<string, string>>;
}

export const KEY_FILE = '/srv/rpm/key.asc';

export const readFixture = (name: string): string => readFileSync(new URL(name, import.meta.url), 'utf8');

const specOf = ({ name, version, tags = [], post }: TinyRpm): string =>
  [
    ...[`Name: ${name}`, `Version: ${version}`, 'Release: 1.el9', 'Summary: -', 'License: MIT', 'BuildArch: noarch'],
    ...[...tags, '%description', '%files', ...(post === undefined ? [] : ['%post', post]), ''],
  ].join('\n');

/** Builds a repository in /srv/rpm/NAME on the host, or adds to it. A string is the text of a spec. */
export async function buildRepository(
  host: LabHost,
  name: string,
  packages: readonly (TinyRpm | string)[],
  { signed = false, metadata = {} }: RepositoryOptions = {},
): Promise<void> {
  const sources = `/srv/rpm/${name}.sources`;
  for (const [index, spec] of packages.entries())
    await host.writeFile(`${sources}/${index}.spec`, typeof spec === 'string' ? spec : specOf(spec));
  for (const [file, text] of Object.entries(metadata)) await host.writeFile(`${sources}/${file}`, text);
  await out(host, 'bash', '-c', readFixture('build-repository.sh'), 'build', name, signed ? 'signed' : 'unsigned');
}

/** Builds a repository and adds it to dnf, as if it came with the system. */
export async function offerRpms(host: LabHost, packages: readonly (TinyRpm | string)[], metadata = {}): Promise<void> {
  await buildRepository(host, 'lab', packages, { metadata });
  await host.writeFile('/etc/yum.repos.d/lab.repo', '[lab]\nname=lab\nbaseurl=file:///srv/rpm/lab\ngpgcheck=0\n');
  await out(host, 'dnf', '--refresh', 'makecache');
}

/** Returns an updateinfo.xml that marks one version as a security fix. */
export const advisoryFor = ({ name, version }: TinyRpm): string => `<updates><update type="security" status="final">
<id>TEST-1</id><title>-</title><pkglist><collection>
<package name="${name}" epoch="0" version="${version}" release="1.el9" arch="noarch"/>
</collection></pkglist></update></updates>\n`;

/** Returns a modules.yaml with one stream for each version of a package. */
export const streamsOf = (name: string, versions: readonly string[]): string =>
  versions
    .map(
      (version) => `---
document: modulemd
version: 2
data: {name: ${name}, stream: "${version}", version: 1, context: c0ffee42, arch: noarch, summary: x, description: x,
  license: {module: [MIT]}, artifacts: {rpms: ["${name}-0:${version}-1.el9.noarch"]}}
...
`,
    )
    .join('');
