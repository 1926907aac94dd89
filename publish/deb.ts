import { chmodSync, cpSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { packDeb } from '../packages/agent/build/deb.ts';
import { type Manifest, ROOT, readJson } from './packages.ts';
import { PROGRAM } from './program.ts';
import { fillSystemTree } from './system-tree.ts';

/** Node's dependencies. Stock Ubuntu lacks libatomic1. */
const DEPENDS = 'libc6 (>= 2.28), libstdc++6, libatomic1';

/**
 * Packs the built program as a Debian package and returns its path. Much of it is already compressed, so a higher xz
 * level gains little.
 */
export async function buildDeb(xzLevel?: number): Promise<string> {
  const { version, description = '' } = readJson<Manifest>(join(PROGRAM, 'package.json'));
  const architecture = process.arch === 'arm64' ? 'arm64' : 'amd64';
  const tree = join(ROOT, '.cache/publish/deb');
  fillSystemTree(tree);
  mkdirSync(join(tree, 'DEBIAN'));
  for (const name of ['postinst', 'postrm', 'prerm']) {
    cpSync(join(import.meta.dirname, `deb/${name}.sh`), join(tree, 'DEBIAN', name));
    chmodSync(join(tree, 'DEBIAN', name), 0o755);
  }
  const packed = `dist/rolecall_${version}_${architecture}.deb`;
  await packDeb(
    tree,
    join(ROOT, packed),
    { name: 'rolecall', version, architecture, description, depends: DEPENDS },
    xzLevel,
  );
  rmSync(tree, { recursive: true });
  return packed;
}
