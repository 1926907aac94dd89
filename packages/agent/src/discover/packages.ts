import { existsSync, readFileSync, statSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { listIfAny } from '../facts/source.ts';
import { IMAGE_PACKAGES } from './noise.ts';
import { linesOf, ROOT, type Scan, textAt } from './scan.ts';

const INFO = '/var/lib/dpkg/info';
const SCANNED = /^\/(etc|opt|usr\/local|var\/spool)(\/|$)/;

/** Returns the paths that packages installed, with their original checksum or an empty string. */
export function packagedPaths(scan: Scan): ReadonlyMap<string, string> {
  const paths = new Map<string, string>();
  const add = (path = '', digest = ''): unknown =>
    SCANNED.test(path) && paths.set(path, digest || paths.get(path) || '');
  if (!existsSync(INFO)) {
    for (const line of scan.run('rpm', '-qa', '--qf', '[%{FILENAMES}\t%{FILEDIGESTS}\n]')) add(...line.split('\t'));
    return paths;
  }
  const addSums = (file: string): void => {
    for (const line of linesOf(textAt(file))) add(line.replace(/^\S+\s+\/?/, '/'), line.slice(0, 32));
  };
  for (const name of listIfAny(ROOT, INFO)) {
    if (name.endsWith('.list')) for (const path of linesOf(textAt(`${INFO}/${name}`))) add(path);
    if (name.endsWith('.md5sums')) addSums(`${INFO}/${name}`);
  }
  for (const [, path = '', digest, obsolete] of textAt('/var/lib/dpkg/status').matchAll(
    /^ (\/.+) ([0-9a-f]{32})( .+)?$/gm,
  ))
    if (obsolete === undefined || existsSync(path)) add(path, digest);
  addSums('/var/lib/ucf/hashfile');
  return paths;
}

/** The packages that apt has installed since the machine's first boot, as far as its log goes back. */
function installedSinceFirstBoot(): ReadonlySet<string> {
  const firstBoot = statSync('/etc/machine-id').mtimeMs;
  const entries = listIfAny(ROOT, '/var/log/apt')
    .filter((name) => /^history\.log([.-]\d+)?(\.gz)?$/.test(name))
    .flatMap((name) => {
      const bytes = readFileSync(`/var/log/apt/${name}`);
      return `${name.endsWith('.gz') ? gunzipSync(bytes) : bytes}`.split('Start-Date: ');
    });
  return new Set(
    entries
      .filter((entry) => Date.parse(entry.slice(0, 20)) > firstBoot)
      .flatMap((entry) => /^Install:(.*)/m.exec(entry)?.[1]?.match(/(?<= )[\w+.-]+(?=:\w+ \()/g) ?? []),
  );
}

function manualDebs(scan: Scan): readonly string[] {
  const initial = '/var/log/installer/initial-status.gz';
  const logs = `${textAt('/var/log/bootstrap.log')}\n${existsSync(initial) ? gunzipSync(readFileSync(initial)) : ''}`;
  const base = new Set(logs.match(/(?<=^(Setting up|Package:) )[\w+.-]+/gm));
  for (const paragraph of textAt('/var/lib/dpkg/status').split('\n\n'))
    if (/^Priority: (required|important|standard)$/m.test(paragraph)) base.add(paragraph.split(/\s/, 2)[1] ?? '');
  const recent = installedSinceFirstBoot();
  return scan
    .run(
      'apt-mark',
      '-o',
      'Dir::Cache::pkgcache=',
      '-o',
      'Dir::Cache::srcpkgcache=',
      '-o',
      'Dir::State::lists=/nonexistent',
      'showmanual',
    )
    .filter((name) => recent.has(name) || !(base.has(name) || IMAGE_PACKAGES.test(name)));
}

/** Finds packages that someone installed or put on hold. */
export function findPackages(scan: Scan): void {
  const held: readonly string[] =
    textAt('/var/lib/dpkg/status').match(/(?<=^Package: )\S+(?=\n(.+\n){0,2}Status: hold)/gm) ?? [];
  const manual = existsSync(INFO)
    ? manualDebs(scan)
    : scan
        .run('dnf', '-qC', '--disablerepo=*', 'repoquery', '--userinstalled', '--qf', '%{name}\n')
        .filter((name) => !IMAGE_PACKAGES.test(name));
  for (const name of new Set([...manual, ...held])) {
    const hold = held.includes(name);
    const declared = scan.find('package', name)?.params;
    if (declared && !declared.absent && (!hold || declared.hold)) continue;
    const resources = [{ call: 'pkg' as const, key: name, params: hold ? { hold } : {} }];
    scan.findings.push({ kind: 'package', name, detail: hold ? 'on hold' : 'installed manually', resources });
  }
}
