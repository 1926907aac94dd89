import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { diagnostic, messageOf, ProgramError } from '@rolecall/roles/program';
import { ROOT_ALIAS } from '../../paths.ts';
import { mc } from './mc.ts';
import type { Context } from './model.ts';
import { outputLines } from './processes.ts';
import type { MinioServer } from './server.ts';
import { Tally } from './transfers.ts';

const HIDDEN = 'objects that MinIO hides below the key of another object';

/** MinIO serves `a/b`, but does not list it while `a` is an object too. Only the drives show such objects. */
async function findHidden({ settings }: Context): Promise<string> {
  const hidden = new Tally();
  for (const drive of settings.drives) {
    const objects = ['-path', `${drive}/.minio.sys`, '-prune', '-o', '-name', 'xl.meta', '-printf', '%P\\0'];
    const argv = ['find', `${drive}/`, '-ignore_readdir_race', ...objects];
    const isInObject = (path: string): boolean =>
      path.includes('/') && (existsSync(`${drive}/${path}/xl.meta`) || isInObject(dirname(path)));
    for await (const path of outputLines(argv, { separator: '\0' }))
      if (isInObject(dirname(dirname(path)))) hidden.add(JSON.stringify(dirname(path)));
  }
  return `${hidden}`;
}

/** For a timer on each member, because a backup sees only the erasure sets of the member that takes it. */
export async function failIfHidden(context: Context): Promise<void> {
  const found = await findHidden(context);
  if (found !== '') throw new ProgramError(`${HIDDEN} are not backed up, so rename them: ${found}`);
}

async function findVersioned(server: MinioServer): Promise<string> {
  const found: string[] = [];
  for (const bucket of await server.buckets()) if (await server.hasOldVersions(bucket)) found.push(bucket);
  return found.join(', ');
}

/** Returns only the names of the subsystems, because their values may be secret. */
async function findConfigured(context: Context): Promise<string> {
  const { entries } = JSON.parse(await mc(context, ['admin', 'config', 'history', ROOT_ALIAS]));
  const names = ((entries ?? []) as { targets: string }[]).map(({ targets }) => /\w+/.exec(targets)?.[0]);
  return [...new Set(names)].join(', ');
}

async function findTiers(context: Context): Promise<string> {
  const output = await mc(context, ['ilm', 'tier', 'ls', ROOT_ALIAS]);
  return [...new Set(output.match(/(?<="Name": ?")[^"]+/g))].join(', ');
}

/** Warns about everything in the cluster that a backup omits. */
export async function warnAboutOmissions(context: Context, server: MinioServer): Promise<void> {
  const checks = [
    ['backup_omits_versions', 'old versions of objects', () => findVersioned(server)],
    ['backup_omits_data', HIDDEN, () => findHidden(context)],
    ['backup_omits_settings', 'settings made with mc admin config', () => findConfigured(context)],
    ['backup_omits_settings', 'the settings of remote tiers', () => findTiers(context)],
  ] as const;
  for (const [code, subject, find] of checks) {
    const warning = await find().then(
      (found) => (found === '' ? undefined : diagnostic(code, `${subject} are not backed up: ${found}`)),
      (error: unknown) =>
        diagnostic('check_skipped', `${subject} are not backed up: could not check for any (${messageOf(error)})`),
    );
    if (warning !== undefined) context.warn(warning);
  }
}
