import type { BackupList, BackupRow, BackupStatus } from '@rolecall/protocol/api/backups';
import { sizeText } from '@rolecall/protocol/byte-size';
import { readable } from '@rolecall/protocol/diagnostic';
import type { Diagnostic } from '@rolecall/protocol/diagnostic-list';
import { since } from '@rolecall/protocol/since';
import { describeCommandWarning } from '../command-warning.ts';
import { diagnosticLines } from './diagnostic-text.ts';
import { PLAIN } from './style.ts';
import { table } from './table.ts';

const TITLES = ['SITE', 'USE', 'BACKUP', 'AGE', 'SIZE', 'STATE', 'STORAGE', 'LAST DRILL'];

const cellsOf = ({ site, use, id, started, bytes, state, held, storage, members, drilled }: BackupRow): string[] => [
  ...[site, use, id, since(started)],
  bytes === null ? '-' : sizeText(bytes),
  held === null ? state : `${state}, held`,
  storage === 'host' ? `host ${members.join(', ')}` : storage,
  drilled === null ? '-' : `${since(drilled)} ago`,
];

const noteOn = ({ site, use, listed }: BackupStatus): readonly string[] =>
  listed?.by === 'hosts' ? [`${site}/${use}: listed as its hosts saw the repository ${since(listed.at)} ago`] : [];

export const backupWarnings = ({ uses }: Pick<BackupList, 'uses'>): readonly Diagnostic[] =>
  uses.flatMap(({ site, use, problems }) =>
    problems.map(({ message }) =>
      describeCommandWarning(
        { code: 'backup_needs_attention', message: readable(message).replace(/\s+/g, ' ') },
        { subject: `${site}/${use}` },
      ),
    ),
  );

export function backupsText({ backups, uses }: BackupList): string {
  if (uses.length === 0)
    return 'No stateful uses found whose hosts are all visible to you. For a site that is not applied, pass its file to --site.\n';
  const notes = [...uses.flatMap(noteOn), ...diagnosticLines(backupWarnings({ uses }), PLAIN)].map(
    (line) => `${line}\n`,
  );
  if (backups.length === 0) return notes.join('') || 'No backups.\n';
  return `${table(TITLES, backups.map(cellsOf))}${notes.length > 0 ? '\n' : ''}${notes.join('')}`;
}
