import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { chmod, copyFile, mkdir, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Sha256 } from '@rolecall/protocol';
import { runtimeFolder } from '../src/layout.ts';
import { hashFile } from './artifact.ts';

/** The inputs of a runtime, as installed by npm. */
export interface RuntimeParts {
  readonly node: string;
  readonly nodeLicence: string;
  readonly nodeVersion: string;
  readonly pty: string;
  readonly ptyLicence: string;
}

/** Exit 101: "action forbidden by policy" (invoke-rc.d(8)). */
const POLICY_RC_D = '#!/bin/sh\nexit 101\n';

/** Copies a runtime's files into `tree` at their on-host paths, and returns the hash of their contents. */
export async function fillRuntime(tree: string, parts: RuntimeParts): Promise<Sha256> {
  const draft = join(tree, 'draft');
  await mkdir(join(draft, 'libexec'), { recursive: true });
  await copyStripped(parts.node, join(draft, 'node'));
  await copyFile(parts.pty, join(draft, 'pty.node'));
  await copyFile(parts.nodeLicence, join(draft, 'LICENSE.node'));
  await copyFile(parts.ptyLicence, join(draft, 'LICENSE.node-pty'));
  await writeFile(join(draft, 'libexec/policy-rc.d'), POLICY_RC_D);
  const id = await hashOf(draft);
  await setModes(draft);
  await mkdir(join(tree, runtimeFolder(id), '..'), { recursive: true });
  await rename(draft, join(tree, runtimeFolder(id)));
  return id;
}

const FILES = ['LICENSE.node', 'LICENSE.node-pty', 'libexec/policy-rc.d', 'node', 'pty.node'] as const;
const PROGRAMS: readonly string[] = ['libexec/policy-rc.d', 'node'];

async function hashOf(directory: string): Promise<Sha256> {
  const lines = await Promise.all(FILES.map(async (file) => `${file} ${await hashFile(join(directory, file))}`));
  return createHash('sha256').update(lines.join('\n')).digest('hex') as Sha256;
}

/** Sets modes explicitly, so that they don't depend on npm's files or the user's umask. */
async function setModes(directory: string): Promise<void> {
  for (const file of FILES) await chmod(join(directory, file), PROGRAMS.includes(file) ? 0o755 : 0o644);
  for (const inner of ['.', 'libexec']) await chmod(join(directory, inner), 0o755);
}

/**
 * Strips symbols, which shrinks Node from 127 MB to 109 MB. If `strip` is missing, is Apple's, or targets another
 * architecture, the binary is copied as is, and the package is about 4 MB larger.
 */
export async function copyStripped(from: string, to: string): Promise<void> {
  await promisify(execFile)('strip', ['--strip-unneeded', '-o', to, from]).catch(() => copyFile(from, to));
}
