import { act, ask, check, command, type Declared, directory, file, type Job, timer } from '@rolecall/roles';
import type { Backups } from './params.ts';
import { task } from './program.ts';
import { backupConfig, type Server } from './settings.ts';

export const BACKUP_DEADLINE_MS = 86_400_000;
const OWNER = { owner: 'postgres', group: 'postgres' } as const;

/** Whether the repository is a directory on the host. */
export const isLocal = ({ options }: Backups): boolean =>
  options['repo1-host'] === undefined && ['posix', 'cifs'].includes(`${options['repo1-type'] ?? 'posix'}`);

interface Archived {
  readonly use: string;
  readonly decided: { readonly data: string; readonly port: number };
}

function configText({ use, decided }: Archived, { path, keep, options }: Backups): string {
  const all = {
    'repo1-path': path,
    'repo1-retention-full': keep,
    'start-fast': 'y',
    'compress-type': 'zst',
    ...options,
  };
  const lines = Object.entries(all).map(([name, value]) => `${name}=${value}\n`);
  // The role's program expires backups, because pgBackRest does not know which ones are held.
  // A restore must not bring back the start guard's stamp.
  const excluded = [
    '.rolecall-member',
    '.rolecall-member.new',
    ...(options.exclude === undefined ? [] : [options.exclude]),
  ];
  const backup = `[global:backup]\nexpire-auto=n\n${excluded.map((name) => `exclude=${name}\n`).join('')}`;
  return `[global]\n${lines.join('')}\n${backup}\n[${use}]\npg1-path=${decided.data}\npg1-port=${decided.port}\n`;
}

/** Returns what the server needs before it can archive or restore anything. */
export const repositoryResources = (server: Archived, backups: Backups): readonly Declared[] => [
  directory('/etc/pgbackrest'),
  file(backupConfig(server.use), { content: configText(server, backups), ...OWNER, mode: 0o600 }),
  ...(isLocal(backups) ? [directory(backups.path, { ...OWNER, mode: 0o750 })] : []),
];

/** Schedules the backups. `argvOf` returns the command for a type of backup. */
export const backupTimers = (
  use: string,
  { full, differential }: Backups,
  argvOf: (type: string) => string[],
): readonly Declared[] =>
  Object.entries({ full, diff: differential }).map(([type, calendar]) =>
    timer(`${use}-backup-${type}`, {
      ...{ argv: argvOf(type), calendar, spreadMs: 1_800_000, catchUp: true },
      ...{ mutex: `${use}-backup`, mutexWaitMs: BACKUP_DEADLINE_MS / 2 },
    }),
  );

/** Returns the resources that start archiving, and schedule the backups. */
export const scheduleResources = (server: Server, backups: Backups): readonly Declared[] => [
  command('create the backup repository', {
    argv: task(
      server,
      'create-stanza',
      server.decided.mayBeEmpty || server.params.upgrading || server.params.restoring ? 'may-be-empty' : 'had-data',
    ),
    unless: task(server, 'has-stanza'),
  }),
  ...backupTimers(server.use, backups, (type) => task(server, 'backup', type)),
];

/** Archived WAL is useless without a backup, so the first one does not wait for the schedule. */
export const firstBackup = (server: Server): Job =>
  check('first-backup', {
    lock: 'heavy',
    done: ask.command(task(server, 'has-backup'), { reads: 'everything', timeoutMs: 30_000 }),
    run: [act.startTimer(`${server.use}-backup-full`, { deadline: BACKUP_DEADLINE_MS })],
  });
