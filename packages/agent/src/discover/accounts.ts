import { createHash } from 'node:crypto';
import type { Details } from '@rolecall/protocol';
import type { DiscoveredResource } from '@rolecall/protocol/discovery';
import { readRegular } from '../facts/read-regular.ts';
import { listIfAny } from '../facts/source.ts';
import { linesOf, ROOT, type Scan, textAt } from './scan.ts';

const PRIVILEGED_GROUPS = /^(sudo|wheel|admin|adm|shadow|root|docker|lxd|disk)$/;
/** The RHEL family ships these users with gid 0. */
const IN_ROOT_GROUP = /^(sync|shutdown|halt|operator)$/;

const recordsOf = (path: string): string[][] => linesOf(textAt(path)).map((line) => line.split(':'));
const isSystemId = (id: number): boolean => id < 1000 || id >= 60_000;

export const namesById = (path: string): ReadonlyMap<number, string> =>
  new Map(
    recordsOf(path)
      .reverse()
      .map(([name = '', , id]) => [Number(id), name]),
  );

/** No database records which package created an account, so this collects the words in everything that creates one. */
function packagedNames(): ReadonlySet<string> {
  const names = new Set(['root', 'nobody', 'syslog']);
  for (const directory of ['/usr/share/base-passwd', '/usr/lib/sysusers.d', '/var/lib/dpkg/info']) {
    for (const file of listIfAny(ROOT, directory).filter((name) => /\.(master|conf|p\w+inst)$/.test(name))) {
      const text = textAt(`${directory}/${file}`).replace(/^\s*#.*|\\\n/gm, '');
      const relevant = file.endsWith('inst')
        ? text.match(/^.*(add(user|group)|(user|group)(add|\w*:?=)).*/gim)?.join()
        : text;
      for (const word of relevant?.match(/\w[\w-]*/g) ?? []) names.add(word);
    }
  }
  return names;
}

/** Returns the expiry of each account that has one, in milliseconds since the epoch. */
const expiries = (): ReadonlyMap<string | undefined, number> =>
  new Map(
    recordsOf('/etc/shadow').flatMap((fields) =>
      /^\d{1,7}$/.test(fields[7] ?? '') ? [[fields[0], Number(fields[7]) * 86_400_000]] : [],
    ),
  );

const expiryText = (at: number | undefined): string =>
  at === undefined ? '' : at <= Date.now() ? ', expired' : `, expires on ${new Date(at).toISOString().slice(0, 10)}`;

/** Finds users, groups and memberships. */
export function findAccounts(scan: Scan): void {
  const packaged = packagedNames();
  const [users, groups, groupNames] = [recordsOf('/etc/passwd'), recordsOf('/etc/group'), namesById('/etc/group')];
  const passwords = new Map(recordsOf('/etc/shadow').map(([name, hash]) => [name, hash]));
  const expiry = expiries();
  const isPackaged = (name: string, id: number): boolean =>
    isSystemId(id) && packaged.has(name) && (id > 0 || name === 'root');
  // System IDs depend on the order of installation, so they are left to the host.
  const groupOf = (key: string, gid: number): DiscoveredResource => ({
    call: 'group',
    key,
    params: isSystemId(gid) ? { system: true } : { gid },
  });
  for (const [name = '', , gid] of groups) {
    if (
      isPackaged(name, Number(gid)) ||
      scan.find('group', name) ||
      users.some((user) => user[0] === name && user[3] === gid)
    )
      continue;
    scan.findings.push({ kind: 'group', name, detail: `gid ${gid}`, resources: [groupOf(name, Number(gid))] });
  }
  for (const [name = '', , id, gid, comment = '', home = '', shell = ''] of users) {
    const uid = Number(id);
    const memberOf = groups.filter((group) => group[3]?.split(',').includes(name)).map(([group = '']) => group);
    const declared = scan.find('user', name)?.params;
    if (declared || isPackaged(name, uid)) {
      const extra = [
        ...memberOf,
        ...(!declared && uid > 0 && gid === '0' && !IN_ROOT_GROUP.test(name) ? ['root'] : []),
      ].filter((group) =>
        declared
          ? ![declared.groups].flat().includes(group)
          : PRIVILEGED_GROUPS.test(group) && `${name}:${group}` !== 'syslog:adm',
      );
      if (extra.length > 0) scan.findings.push({ kind: 'user', name, detail: `also in ${extra.join(', ')}` });
      continue;
    }
    const [group, password] = [groupNames.get(Number(gid)) ?? `${gid}`, passwords.get(name) ?? ''];
    const params = {
      ...(isSystemId(uid) && uid > 0 ? { system: true } : { uid }),
      ...{ group, groups: memberOf, home, shell },
      // A site cannot declare an expiry date, and a copy without it would stay usable.
      ...(expiry.has(name) && { locked: true }),
      ...(comment && { comment }),
      ...(password.length > 2 && { password }),
    };
    const resources: DiscoveredResource[] = [
      { call: 'user', key: name, params },
      ...(group === name ? [groupOf(name, Number(gid))] : []),
    ];
    scan.findings.push({
      kind: 'user',
      name,
      detail: `uid ${uid}, ${shell}, in ${[group, ...memberOf].join(', ')}${expiryText(expiry.get(name))}`,
      resources: (expiry.get(name) ?? 0) > Date.now() ? undefined : resources,
    });
  }
}

/** Returns undefined for a key outside the default file, because `authorizedKey` writes only that file. */
function keyResources(user: string, home: string, fingerprint: string): DiscoveredResource[] | undefined {
  for (const line of linesOf(readRegular(ROOT, `${home}/.ssh/authorized_keys`) ?? '')) {
    const [, options, key = '', blob = ''] =
      /^(?!#)(?:(.*?)\s+)??((?:ssh|ecdsa|sk)-\S+ (AAAA\S+).*)$/.exec(line.trim()) ?? [];
    if (`SHA256:${createHash('sha256').update(blob, 'base64').digest('base64')}` === `${fingerprint}=`)
      return [{ call: 'authorizedKey', key: user, params: { key, ...(options && { options }) } }];
  }
  return undefined;
}

export function findKeys(scan: Scan, users: NonNullable<Details['users']>): void {
  const expiry = expiries();
  for (const user of scan.known('users', users)) {
    for (const { fingerprint, type, comment } of scan.known('SSH keys', user.keys)) {
      const name = `${user.name}/${fingerprint}`;
      if (scan.find('authorizedKey', name)) continue;
      const resources =
        (expiry.get(user.name) ?? 0) > Date.now() ? undefined : keyResources(user.name, user.home, fingerprint);
      const options = resources?.[0]?.params.options;
      scan.findings.push({
        kind: 'key',
        name,
        detail: `${type} ${comment}`.trim() + (options ? ', with options' : ''),
        digest: createHash('sha256').update(`${options}`).digest('hex'),
        resources,
      });
    }
  }
}
