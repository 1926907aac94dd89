import type { HostName } from '@rolecall/protocol';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';

export const recordClones = defineWrite((database: Database, host: HostName, addresses: readonly string[]): number =>
  database.run('INSERT OR REPLACE INTO cloned_host (host, addresses) VALUES (?, ?)', host, JSON.stringify(addresses)),
);

export const forgetClones = defineWrite((database: Database, host: HostName): number =>
  database.run('DELETE FROM cloned_host WHERE host = ?', host),
);

export const listClones = (database: Database): readonly { host: HostName; addresses: readonly string[] }[] =>
  database
    .all<{ host: HostName; addresses: string }>('SELECT host, addresses FROM cloned_host')
    .map(({ host, addresses }) => ({ host, addresses: JSON.parse(addresses) as string[] }));
