import { chmodSync, lstatSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { writeDurably } from '../durable.ts';

/** Exit code 101 means "action forbidden by policy" (invoke-rc.d(8)), so maintainer scripts don't start services. */
export const DENY = '#!/bin/sh\nexit 101\n';

/** Installs the policy script unless it is already correct. */
export function installPolicy(path: string): void {
  if (isInPlace(path)) return;
  mkdirSync(dirname(path), { recursive: true, mode: 0o755 });
  writeDurably(path, DENY);
  chmodSync(path, 0o755);
}

function isInPlace(path: string): boolean {
  const found = lstatSync(path, { throwIfNoEntry: false });
  return found?.isFile() === true && (found.mode & 0o777) === 0o755 && readFileSync(path, 'utf8') === DENY;
}
