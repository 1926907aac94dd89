import type { Details } from '@rolecall/protocol';
import { keysOf } from './authorized-keys.ts';
import { fitting, group, notCollected, ROOM, said, type Unknown } from './group.ts';
import { distantMounts } from './mount-table.ts';
import { type FactSource, listIfAny, readText, readTextIfAny } from './source.ts';
import { readSshdConfig, type SshdSetting } from './sshd-config.ts';

type Source = Pick<FactSource, 'root'>;

/** Those of /etc/passwd, with the keys that log in as them. Of passwords only whether there is one. */
export async function readUsers(source: Source): Promise<NonNullable<Details['users']>> {
  const passwords = new Map(recordsIn(readTextIfAny(source, '/etc/shadow')).map(([name, hash]) => [name, hash]));
  const groupsOf = localMemberships(source);
  const config: readonly SshdSetting[] | Unknown = await group(() => readSshdConfig(source));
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
      if ('unknown' in config) return config;
      distant ??= distantMounts(source);
      return keysOf(source, config, { name, uid, home, groups: groupsOf(name, gid) }, distant);
    }),
  }));
  return [...fitting(await Promise.all(users), ROOM.users), ...directoryGaps(source, 'passwd')];
}

/** Sources that only have the host's own files, and systemd's temporary service accounts. */
const LOCAL_SOURCES = new Set(['files', 'compat', 'systemd']);

/** Returns a marker if accounts also come from a directory service. Listing those could hang, and is often disabled. */
function directoryGaps(source: Source, database: 'passwd' | 'group'): readonly Unknown[] {
  const line = new RegExp(`^[ \\t]*${database}:([^#\\n]*)`, 'm').exec(
    readTextIfAny(source, '/etc/nsswitch.conf') ?? '',
  );
  const sources: readonly string[] = line?.[1]?.replace(/\[.*?\]/g, ' ').match(/\S+/g) ?? [];
  // Distributions add sss when its library is installed, also on hosts that join no directory.
  const isUnused = (name: string) => name === 'sss' && !listIfAny(source, '/var/lib/sss/pipes').includes('nss');
  const others = sources.filter((name) => !LOCAL_SOURCES.has(name) && !isUnused(name));
  if (sources.includes('compat') && /^\+/m.test(readTextIfAny(source, `/etc/${database}`) ?? '')) others.push('nis');
  return others.length === 0 ? [] : [notCollected(`${database} entries from ${others.join(', ')}`)];
}

/** Returns a lookup of a user's group names, which yields undefined if a directory service may add more. */
function localMemberships(source: Source): (user: string, gid: string) => readonly string[] | undefined {
  if (directoryGaps(source, 'group').length > 0) return () => undefined;
  const groups = recordsIn(readTextIfAny(source, '/etc/group'));
  const byGid = Map.groupBy(groups, ([, , gid]) => gid);
  const memberships = groups.flatMap(([name, , , members]) => members.split(',').map((member) => ({ name, member })));
  const byMember = Map.groupBy(memberships, ({ member }) => member);
  return (user, gid) => [
    ...(byGid.get(gid) ?? []).map(([name]) => name),
    ...(byMember.get(user) ?? []).map(({ name }) => name),
  ];
}

/** `passwd -S` calls these P, L and NP. Nothing where /etc/shadow does not know the user: nobody logs in by password then. */
function wordFor(hash: string | undefined): string {
  if (hash === undefined) return 'locked';
  if (hash === '') return 'none';
  return /^[!*]/.test(hash) ? 'locked' : 'set';
}

/** Those of /etc/group. */
export const readGroups = (source: Source): NonNullable<Details['groups']> => [
  ...fitting(
    recordsIn(readText(source, '/etc/group')).map(([name, , gid, members]) => ({
      name,
      gid: Number(gid),
      members: members
        .split(',')
        .filter((member) => member !== '')
        .map(said),
    })),
    ROOM.groups,
  ),
  ...directoryGaps(source, 'group'),
];

type Record = readonly [string, string, string, string, string, string, string];

/** Lines of fields with colons between; those of NIS (`+`) and others without a number are none. */
const recordsIn = (text = ''): readonly Record[] =>
  text
    .split('\n')
    .filter((line) => /^[^:+#-][^:]*:/.test(line))
    .map((line) => {
      const [name = '', password = '', uid = '', gid = '', comment = '', home = '', shell = ''] = line.split(':');
      // In /etc/group the fourth field lists the members, and must not be cut off.
      return [said(name), password, uid, gid, comment, said(home), said(shell)] as const;
    });
