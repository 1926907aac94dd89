import type { HostName, RunId } from '@rolecall/protocol';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';

/** A host that a recipe removed from a cluster. */
export interface DepartedMember {
  readonly site: string;
  readonly use: string;
  readonly host: HostName;
  /** The host that replaced it. */
  readonly successor: HostName | null;
  readonly run: RunId;
}

export const recordDepartedMember = defineWrite(
  (database: Database, { site, use, host, successor, run }: DepartedMember): void => {
    database.run(
      `INSERT INTO left_member (site, use, host, successor, run) VALUES (?, ?, ?, ?, ?)
       ON CONFLICT DO UPDATE SET successor = excluded.successor, run = excluded.run`,
      ...[site, use, host, successor, run],
    );
  },
);

/**
 * Allows the host to be a member again, either because a recipe added it back or because it was cleaned up and the site
 * was applied without it.
 */
export const forgetDepartedMember = defineWrite(
  (database: Database, site: string, use: string, host: HostName): void => {
    database.run('DELETE FROM left_member WHERE site = ? AND use = ? AND host = ?', site, use, host);
  },
);

export const departedMembers = (database: Database, site: string, use: string): readonly DepartedMember[] =>
  database.all<DepartedMember>('SELECT * FROM left_member WHERE site = ? AND use = ? ORDER BY host', site, use);
