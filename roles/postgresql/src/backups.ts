import { act, ask, check, command, type Declared, directory, file, type Job } from '@rolecall/roles';
import type { Backups } from './params.ts';
import { task } from './program.ts';
import { ifOwner, stanzaOf, type Use } from './repository/program.ts';
import { backupConfig, type Server } from './settings.ts';

export const BACKUP_DEADLINE_MS = 86_400_000;
/** With the site's repository, copying the data may take as long as an agent allows. */
export const deadlineOf = ({ backups }: Use): number => (backups === undefined ? 1 : 7) * BACKUP_DEADLINE_MS;
const OWNER = { owner: 'postgres', group: 'postgres' } as const;

/** Whether the repository is a directory on the host. */
export const isLocal = ({ options }: Backups): boolean =>
  options['repo1-host'] === undefined && ['posix', 'cifs'].includes(`${options['repo1-type'] ?? 'posix'}`);

export interface Archived extends Use {
  readonly decided: { readonly data: string; readonly port: number };
}

export function configText(
  server: Archived,
  { path, keep, options }: Pick<Backups, 'path' | 'keep' | 'options'>,
): string {
  const { decided } = server;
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
  return `[global]\n${lines.join('')}\n${backup}\n[${stanzaOf(server)}]\npg1-path=${decided.data}\npg1-port=${decided.port}\n`;
}

export const configFile = (use: string, content: string): Declared =>
  file(backupConfig(use), { content, ...OWNER, mode: 0o600 });

/** Returns what the server needs before it can archive or restore anything. */
export const repositoryResources = (server: Archived, backups: Backups): readonly Declared[] => [
  directory('/etc/pgbackrest'),
  configFile(server.use, configText(server, backups)),
  ...(isLocal(backups) ? [directory(backups.path, { ...OWNER, mode: 0o750 })] : []),
];

/** Schedules the backups of the `backups` parameter. `taskOf` returns a command of the role's program. */
export function localCopies(use: string, { full, differential }: Backups, taskOf: (...args: string[]) => string[]) {
  const options = { spreadMs: 1_800_000, catchUp: true, mutex: `${use}-backup`, mutexWaitMs: BACKUP_DEADLINE_MS / 2 };
  return {
    timers: {
      [`${use}-backup-full`]: { ...options, argv: taskOf('backup', 'full'), calendar: full },
      [`${use}-backup-diff`]: { ...options, argv: taskOf('backup', 'diff'), calendar: differential },
    },
    list: taskOf('list-copies'),
  };
}

/** Archiving fails until this has run. */
export function createStanza(server: Server): Declared {
  const { upgrading, restoring } = server.params;
  const mayBeEmpty = server.decided.mayBeEmpty || upgrading || restoring;
  const argv = task(server, 'create-stanza', mayBeEmpty ? 'may-be-empty' : 'had-data');
  return command('create the backup repository', {
    argv: restoring ? ifOwner(server, argv) : argv,
    unless: task(server, 'has-stanza'),
  });
}

export const takeFirstBackup = (context: Use, argv: readonly string[]): Declared<'command'> =>
  context.backups === undefined
    ? act.startTimer(`${context.use}-backup-full`, { deadline: BACKUP_DEADLINE_MS })
    : act.command(argv, { name: 'take a backup', deadline: deadlineOf(context) });

/** Archived WAL is useless without a backup, so the first one does not wait for the schedule. */
export const firstBackup = (server: Server): Job =>
  check('first-backup', {
    lock: 'heavy',
    // Data that was taken over is backed up before any migration.
    background: server.decided.isNew,
    done: ask.command(task(server, 'has-backup'), { reads: 'everything', timeoutMs: 30_000 }),
    run: [takeFirstBackup(server, task(server, 'first-backup'))],
  });
