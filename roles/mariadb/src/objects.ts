import { type Declared, mysqlDatabase, mysqlGrant, mysqlUser, type Secret } from '@rolecall/roles';
import type { Params } from './params.ts';

const PRIVILEGES = {
  read: ['SELECT', 'SHOW VIEW'],
  write: ['SELECT', 'SHOW VIEW', 'INSERT', 'UPDATE', 'DELETE'],
  own: ['ALL'],
};

/** MariaDB writes a network with its mask. */
function hostPart(client: string): string {
  const [address = '', prefix] = client.toLowerCase().split('/');
  if (prefix === undefined) return address;
  const mask = [0, 8, 16, 24].map((start) => 256 - 2 ** (8 - Math.min(8, Math.max(0, Number(prefix) - start))));
  const network = address.split('.').map((part, index) => Number(part) & (mask[index] ?? 0));
  return prefix === '0' ? '%' : `${network.join('.')}/${mask.join('.')}`;
}

interface Account {
  readonly password: Secret;
  readonly clients: readonly string[];
  readonly databases: Readonly<Record<string, keyof typeof PRIVILEGES>>;
}

const accountResources = (name: string, { password, clients, databases }: Account): readonly Declared[] =>
  [...new Set(clients.map(hostPart))].flatMap((from) => [
    mysqlUser(name, { from, password }),
    ...Object.entries(databases).map(([database, access]) =>
      // An owner's views and triggers run with its privileges, even after its account is locked.
      mysqlGrant(name, {
        from,
        database,
        privileges: PRIVILEGES[access],
        remove: access === 'own' ? 'keep' : 'always',
      }),
    ),
  ]);

/** Returns the databases, accounts and grants that the site declares. */
export const objectResources = ({ databases, users }: Params): readonly Declared[] => [
  ...Object.entries(databases).flatMap(([name, { password, clients, characterSet, collation }]) => [
    mysqlDatabase(name, { characterSet, collation }),
    ...(password === undefined ? [] : accountResources(name, { password, clients, databases: { [name]: 'own' } })),
  ]),
  ...Object.entries(users).flatMap(([name, user]) => accountResources(name, user)),
];
