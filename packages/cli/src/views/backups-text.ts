import type { BackupList, BackupRow, BackupStatus } from '@rolecall/protocol/api/backups';
import { sizeText } from '@rolecall/protocol/byte-size';
import { since } from '@rolecall/protocol/since';
import { pasteable } from '../hints/pasteable.ts';
import { printable } from './printable.ts';
import { table } from './table.ts';

const TITLES = ['SITE', 'USE', 'BACKUP', 'AGE', 'SIZE', 'STATE', 'STORAGE', 'LAST DRILL'];

const cellsOf = ({ site, use, id, started, bytes, state, held, storage, members, drilled }: BackupRow): string[] => [
  ...[site, use, id, since(started)],
  bytes === null ? '-' : sizeText(bytes),
  held === null ? state : `${state}, held`,
  storage === 'host' ? `host ${members.join(', ')}` : storage,
  drilled === null ? '-' : `${since(drilled)} ago`,
];

const notesOn = ({ site, use, listed, problems }: BackupStatus): readonly string[] => [
  ...(listed?.by === 'hosts' ? [`${site}/${use}: listed as its hosts saw the repository ${since(listed.at)} ago`] : []),
  ...problems.map(({ message }) => `warning: ${site}/${use}: ${message}`),
];

export function backupsText({ backups, uses }: BackupList): string {
  if (uses.length === 0)
    return 'No stateful uses found whose hosts are all visible to you. For a site that is not applied, pass its file to --site.\n';
  const notes = uses.flatMap(notesOn).map((note) => `${pasteable(printable(note)).replace(/\s+/g, ' ')}\n`);
  if (backups.length === 0) return notes.join('') || 'No backups.\n';
  return `${table(TITLES, backups.map(cellsOf))}${notes.length > 0 ? '\n' : ''}${notes.join('')}`;
}
