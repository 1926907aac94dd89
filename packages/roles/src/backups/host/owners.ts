import { chmod, lchown, lstat, readdir } from 'node:fs/promises';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { checkExit } from '../../program/run.ts';
import type { Layout } from './directories.ts';
import type { Context } from './session.ts';

const NO_SUCH_ENTRY = 2;

/** Returns this host's number for each number that differs from it. */
async function renumber(context: Context, database: 'passwd' | 'group', names: Layout['users']) {
  const changed = new Map<number, number>();
  for (const [original, name] of Object.entries(names)) {
    if (original === name) continue;
    const argv = ['getent', '--', database, name];
    const entry = await context.run(argv, { check: false });
    if (entry.exitCode === NO_SUCH_ENTRY) {
      context.warn(
        diagnostic(
          'restored_owner_missing',
          `${name} is not in ${database} on this host, so its restored files keep the number ${original}`,
        ),
      );
      continue;
    }
    const current = checkExit(argv, entry, {}).stdout.split(':')[2];
    if (current !== original) changed.set(Number(original), Number(current));
  }
  return changed;
}

/** Gives restored files to the accounts that have their original owners' names. */
export async function restoreOwners(context: Context, root: string, layout: Layout): Promise<void> {
  const users = await renumber(context, 'passwd', layout.users);
  const groups = await renumber(context, 'group', layout.groups);
  const hardLinks = new Set<number>();
  // Paths are buffers, because a name need not be valid UTF-8.
  async function visit(path: Buffer): Promise<void> {
    const found = await lstat(path);
    if (hardLinks.has(found.ino)) return;
    if (found.nlink > 1 && !found.isDirectory()) hardLinks.add(found.ino);
    if (users.has(found.uid) || groups.has(found.gid)) {
      await lchown(path, users.get(found.uid) ?? found.uid, groups.get(found.gid) ?? found.gid);
      // A change of owner clears the set-id bits.
      if (found.isFile() && found.mode & 0o6000) await chmod(path, found.mode);
    }
    if (!found.isDirectory()) return;
    for (const name of await readdir(path, 'buffer')) await visit(Buffer.concat([path, Buffer.from('/'), name]));
  }
  if (users.size + groups.size > 0) await visit(Buffer.from(root));
}
