import type { Details } from '@rolecall/protocol';
import { keysOf, keysPlaces } from './authorized-keys.ts';
import { fitting, group, ROOM, said } from './group.ts';
import { distantMounts } from './mount-table.ts';
import { type FactSource, readText, readTextIfAny } from './source.ts';

type Source = Pick<FactSource, 'root'>;

/** Those of /etc/passwd, with the keys that log in as them. Of passwords only whether there is one. */
export async function readUsers(source: Source): Promise<NonNullable<Details['users']>> {
  const passwords = new Map(recordsIn(readTextIfAny(source, '/etc/shadow')).map(([name, hash]) => [name, hash]));
  const places = keysPlaces(source);
  // The mount table is read once: a host with containers has thousands of mounts.
  let distant: ReadonlySet<string> | undefined;
  const users = recordsIn(readText(source, '/etc/passwd')).map(async ([name, hash, uid, gid, , home, shell]) => ({
    name,
    uid: Number(uid),
    gid: Number(gid),
    home,
    shell,
    // `x` says that the hash is in /etc/shadow.
    password: wordFor(hash === 'x' ? passwords.get(name) : hash),
    keys: await group(() => {
      distant ??= distantMounts(source);
      return keysOf(source, places, { name, home }, distant);
    }),
  }));
  return fitting(await Promise.all(users), ROOM.users);
}

/** `passwd -S` calls these P, L and NP. Nothing where /etc/shadow does not know the user: nobody logs in by password then. */
function wordFor(hash: string | undefined): string {
  if (hash === undefined) return 'locked';
  if (hash === '') return 'none';
  return /^[!*]/.test(hash) ? 'locked' : 'set';
}

/** Those of /etc/group. */
export const readGroups = (source: Source): NonNullable<Details['groups']> =>
  fitting(
    recordsIn(readText(source, '/etc/group')).map(([name, , gid, members]) => ({
      name,
      gid: Number(gid),
      members: members.split(',').filter((member) => member !== ''),
    })),
    ROOM.groups,
  );

type Record = readonly [string, string, string, string, string, string, string];

/** Lines of fields with colons between; those of NIS (`+`) and others without a number are none. */
const recordsIn = (text = ''): readonly Record[] =>
  text
    .split('\n')
    .filter((line) => /^[^:+#-][^:]*:/.test(line))
    .map((line) => {
      const [name = '', password = '', uid = '', gid = '', comment = '', home = '', shell = ''] = line.split(':');
      return [name, password, uid, gid, comment, home, shell].map(said) as unknown as Record;
    });
