import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { hashOf } from '@rolecall/compiler/hash';
import { addArtifacts } from '../harness/commands.ts';
import type { Fleet } from '../harness/fleet.ts';

/** Gives the controller an archive with one script, and returns its checksum. */
export async function addProgramArchive(fleet: Fleet, name: string, script: string): Promise<string> {
  const directory = mkdtempSync(join(tmpdir(), `${name}-`));
  try {
    writeFileSync(join(directory, name), script, { mode: 0o755 });
    const archive = join(directory, `${name}.tar.gz`);
    execFileSync('tar', ['-C', directory, '-czf', archive, name]);
    await addArtifacts(fleet, archive);
    return hashOf(readFileSync(archive));
  } finally {
    rmSync(directory, { recursive: true });
  }
}
