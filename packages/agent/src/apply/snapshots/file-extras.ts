import { lstat } from 'node:fs/promises';
import { isRhel, systemPython } from '../../host/family.ts';
import { QUERY_TIMEOUT_MS, query } from '../../host/query.ts';
import type { SnapshotRecord } from './record.ts';

/** Node cannot list extended attributes, and few hosts have getfattr. Both programs print one line for each path. */
const PERL = String.raw`my $ENOTSUP = 95;
for (<STDIN>) {
  chomp;
  my $names = "\0" x 65536;
  my $size = syscall(0 + $ARGV[0], $_, $names, 65536);
  $size >= 0 or $! == $ENOTSUP or die;
  print substr($names, 0, $size < 0 ? 0 : $size) =~ tr/\n/ /r, "\n";
}`;
const PYTHON = String.raw`import errno, os, sys
for path in sys.stdin.buffer.read().split(b'\0'):
    try: names = os.listxattr(path, follow_symlinks=False)
    except OSError as error:
        if error.errno != errno.ENOTSUP: raise
        names = []
    print('\0'.join(names).replace('\n', ' '))`;
const LLISTXATTR = process.arch === 'arm64' ? '12' : '195';

/** The system sets these on a restored file. */
const AUTOMATIC = /^security\.(selinux|ima|evm)$/;
const UNREADABLE = 'any extended attributes';

/** The saved mode of a file with an ACL has the mask in place of the group's rights. */
const describe = (name: string): string =>
  name === 'system.posix_acl_access' ? 'the ACL (so the group may gain access)' : `the extended attribute ${name}`;

async function attributesOf(paths: readonly string[]): Promise<readonly (readonly string[])[]> {
  if (paths.length === 0) return [];
  const argv = isRhel() ? [systemPython(), '-I', '-S', '-c', PYTHON] : ['/usr/bin/perl', '-0', '-e', PERL, LLISTXATTR];
  const result = await query(argv, QUERY_TIMEOUT_MS, {}, paths.join('\0')).catch(() => undefined);
  if (result?.exitCode !== 0) return paths.map(() => [UNREADABLE]);
  return result.stdout.split('\n').map((line) =>
    line
      .split('\0')
      .filter((name) => name !== '' && !AUTOMATIC.test(name))
      .map(describe),
  );
}

/** Describes the hard links and extended attributes of each path that exists. */
async function extrasOf(paths: readonly string[]): Promise<ReadonlyMap<string, readonly string[]>> {
  const links = new Map<string, readonly string[]>();
  for (const path of paths) {
    const stats = await lstat(path).catch(() => undefined);
    if (stats !== undefined) links.set(path, stats.isFile() && stats.nlink > 1 ? ['the hard links'] : []);
  }
  const attributes = await attributesOf([...links.keys()]);
  return new Map([...links].map(([path, found], index) => [path, [...found, ...(attributes[index] ?? [])]]));
}

const pathsIn = ({ prior }: SnapshotRecord): readonly string[] =>
  Object.entries(prior?.paths ?? {}).flatMap(([path, entry]) => (entry === null || entry.type === 'link' ? [] : path));

/** Notes the hard links and extended attributes of the records' files, which a snapshot cannot hold. */
export async function withExtras(records: readonly SnapshotRecord[]): Promise<readonly SnapshotRecord[]> {
  const found = await extrasOf(records.flatMap(pathsIn));
  return records.map((record) => {
    const extras = pathsIn(record).flatMap((path) => found.get(path)?.map((what) => ({ path, what })) ?? []);
    return extras.length === 0 ? record : { ...record, extras };
  });
}

/** Adds lost links and attributes to `unsaved`, so that a rollback warns about them. */
export async function withLostExtras(records: readonly SnapshotRecord[]): Promise<readonly SnapshotRecord[]> {
  const found = await extrasOf(records.flatMap(({ extras = [] }) => extras.map(({ path }) => path)));
  return records.map((record) => {
    const lost = (record.extras ?? [])
      .filter(({ path, what }) => what === UNREADABLE || !found.get(path)?.includes(what))
      .map(({ path, what }) => `${what} of ${path}`);
    return lost.length === 0
      ? record
      : { ...record, unsaved: [record.unsaved ?? [], ...new Set(lost)].flat().join(', ') };
  });
}
