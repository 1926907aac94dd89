import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { artifact } from '../../artifacts/artifact.ts';
import { checksum } from '../../artifacts/cache.ts';

/** Unpacks `bin/PROGRAM` from an artifact into a temporary directory. */
export async function unpackedProgram(name: Parameters<typeof artifact>[0], program: string) {
  const archive = await artifact(name);
  const directory = mkdtempSync(join(tmpdir(), 'rolecall-program-'));
  execFileSync('tar', ['-xzf', archive.path, '-C', directory]);
  const path = join(directory, 'bin', program);
  return { path, sha256: await checksum(path), [Symbol.dispose]: () => rmSync(directory, { recursive: true }) };
}
