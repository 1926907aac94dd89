import { ProgramError } from '@rolecall/roles/program';
import { ROOT_ALIAS } from '../../paths.ts';
import { FILES } from '../files.ts';
import { mc } from './mc.ts';
import type { Context } from './model.ts';

interface Entity {
  readonly status?: string;
  readonly expiration?: string;
  readonly parent?: string;
  readonly policy?: string;
}

/** The files in MinIO's export, with a label for their entries. */
const KINDS = {
  users: 'the user',
  groups: 'the group',
  policies: 'the policy',
  svcaccts: 'the service account',
  user_mappings: 'the policies of the user',
  group_mappings: 'the policies of the group',
  stsuser_mappings: 'the policies of the external user',
} as const;
type Kind = keyof typeof KINDS;
export type Iam = Readonly<Record<Kind, ReadonlyMap<string, Entity>>>;

async function readIam({ run }: Context, directory: string): Promise<Iam> {
  const read = async (kind: string) => {
    const { stdout } = await run(['unzip', '-p', `${directory}/${FILES.iam}`, `iam-assets/${kind}.json`]);
    return [kind, new Map(Object.entries(JSON.parse(stdout) ?? {}))];
  };
  return Object.fromEntries(await Promise.all(Object.keys(KINDS).map(read)));
}

/** The export is read back, because MinIO reports success even if it fails half-way. */
export async function exportIam(context: Context, directory: string): Promise<Iam> {
  await mc(context, ['admin', 'cluster', 'iam', 'export', ROOT_ALIAS], directory);
  return readIam(context, directory);
}

/** MinIO's import enables all groups and service accounts. */
async function disableAgain(context: Context, saved: Iam, restored: Iam): Promise<void> {
  const commands = { groups: ['group'], svcaccts: ['user', 'svcacct'] };
  for (const kind of ['groups', 'svcaccts'] as const)
    for (const [name, { status }] of saved[kind])
      if ((status === 'disabled' || status === 'off') && restored[kind].has(name))
        await mc(context, ['admin', ...commands[kind], 'disable', '--', ROOT_ALIAS, name]);
}

const hasExpired = ({ expiration = '' }: Entity): boolean =>
  Date.parse(expiration) > 0 && Date.parse(expiration) < Date.now();

/** Imports users, groups, policies and service accounts. mc exits with 0 if MinIO skips some, so this compares them. */
export async function importIam(context: Context, directory: string, work: string): Promise<Iam> {
  const saved = await readIam(context, directory);
  await mc(context, ['admin', 'cluster', 'iam', 'import', ROOT_ALIAS, FILES.iam], directory);
  const restored = await exportIam(context, work);
  await disableAgain(context, saved, restored);
  const missing = (Object.keys(KINDS) as Kind[]).flatMap((kind) =>
    [...saved[kind]]
      .filter(([name, entity]) => !restored[kind].has(name) && !hasExpired(entity) && entity.policy !== '')
      .map(([name]) => `${KINDS[kind]} ${name}`),
  );
  if (missing.length > 0)
    throw new ProgramError(`the objects are restored, but MinIO did not import ${missing.slice(0, 20).join(', ')}`);
  return restored;
}
