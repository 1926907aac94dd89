import { spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { type Manifest, ROOT, readJson } from './packages.ts';
import { PROGRAM } from './program.ts';
import { fillSystemTree } from './system-tree.ts';

/** Packs the built program as an RPM and returns its path. */
export function buildRpm(gzipLevel = 6): string {
  const { version, description = '' } = readJson<Manifest>(join(PROGRAM, 'package.json'));
  const work = join(ROOT, '.cache/publish/rpm');
  const name = `rolecall-${version}-1.${process.arch === 'arm64' ? 'aarch64' : 'x86_64'}.rpm`;
  const macros = {
    _topdir: work,
    _dbpath: join(work, 'database'),
    _rpmdir: join(ROOT, 'dist'),
    _rpmfilename: name,
    _binary_payload: `w${gzipLevel}.gzdio`,
    program_tree: join(work, 'tree'),
    program_version: version?.replaceAll('-', '~'),
    program_summary: description,
  };
  // A program in /usr/lib would stay in systemd's own SELinux domain. Through env, it becomes an ordinary service.
  fillSystemTree(macros.program_tree, ['/usr/bin/env']);
  const defines = Object.entries(macros).flatMap(([macro, value]) => ['--define', `${macro} ${value}`]);
  const { status, error, stderr } = spawnSync('rpmbuild', [
    '--quiet',
    '-bb',
    ...defines,
    join(import.meta.dirname, 'rolecall.spec'),
  ]);
  rmSync(work, { recursive: true });
  if (error !== undefined)
    throw new Error('Cannot run rpmbuild. On Debian, install the package rpm.', { cause: error });
  if (status !== 0) throw new Error(`rpmbuild failed:\n${stderr}`);
  return `dist/${name}`;
}
