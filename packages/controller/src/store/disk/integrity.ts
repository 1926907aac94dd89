import { createHash } from 'node:crypto';
import { statSync } from 'node:fs';
import { DatabaseSync } from 'node:sqlite';
import { crc32 } from 'node:zlib';
import { ControllerError } from '@rolecall/protocol/controller-error';

/**
 * SQLite's result codes for a damaged file: CORRUPT, CORRUPT_INDEX, NOTADB, IOERR_READ, IOERR_SHORT_READ and
 * IOERR_CORRUPTFS. Other I/O errors, such as a full disk, don't call for restoring a backup.
 */
const DAMAGE_CODES: ReadonlySet<number> = new Set([11, 779, 26, 266, 522, 8458]);
/** IOERR_SHMSIZE. Even a reader creates a shared-memory file next to the store, which fails on a full disk. */
const DISK_FULL_CODE = 4874;
const BUSY_MS = 5_000;
const MAX_DETAIL = 200;

/**
 * SQLite has no page checksums, so its own check passes if the last page of a long value is overwritten. The columns
 * that hold long values are therefore checked too.
 */
const JSON_COLUMNS: ReadonlySet<string> = new Set([
  ...['run_event.body', 'change_text.body', 'command.argv', 'enroll_use.answer', 'job_record.output'],
  'job_record.earlier_keys',
  ...['facts.document', 'details.document', 'fact_change.before', 'fact_change.after'],
  ...['applied.after', 'applied.output', 'applied.frozen'],
]);

/** Returns an SQL condition that holds for a corrupt value, or undefined if the column cannot be checked. */
function corruptIf(table: string, column: string): string | undefined {
  if (JSON_COLUMNS.has(`${table}.${column}`)) return `NOT json_valid("${column}")`;
  if (column !== 'content') return undefined;
  if (['delta_base', 'delta_blob', 'evaluation_cache'].includes(table)) return 'crc32(content) <> checksum';
  return table === 'small_blob' ? 'sha256(content) <> hash' : undefined;
}

/**
 * Checks the whole store without modifying it. Returns a description of the damage, or undefined if it is intact. This
 * blocks for several seconds per gigabyte, so a running controller uses `findDamageInWorker`.
 */
export function findDamage(file: string): string | undefined {
  // Checked before opening, because SQLite deletes the write-ahead log of an empty database.
  const problem = findEmptyFile(file);
  if (problem !== undefined) return problem;
  const sqlite = new DatabaseSync(file, { readOnly: true, timeout: BUSY_MS });
  try {
    return inspect(sqlite);
  } catch (error) {
    if (isDamageError(error)) return (error as Error).message;
    if ((error as { errcode?: number }).errcode !== DISK_FULL_CODE) throw error;
    throw new ControllerError('disk_full', `cannot open ${file}: its disk is full`, {
      hint: 'Free some space on that disk, and try again.',
      cause: error,
    });
  } finally {
    sqlite.close();
  }
}

/** Returns a description of the problem if the file is missing or empty. Does not open the file. */
export function findEmptyFile(file: string): string | undefined {
  const size = statSync(file, { throwIfNoEntry: false })?.size;
  if (size === undefined) return 'the file is missing';
  return size === 0 ? 'the file is empty' : undefined;
}

/** The result of `findDamage` for a valid database that no controller has initialized yet. */
export const NO_TABLES = 'it has no tables';

const isDamageError = (error: unknown): boolean => DAMAGE_CODES.has((error as { errcode?: number }).errcode ?? 0);

function inspect(sqlite: DatabaseSync): string | undefined {
  // Read from the file, because the store of an earlier release has fewer tables and columns.
  const columns = sqlite
    .prepare(
      `SELECT tables.name AS "table", columns.name AS "column"
       FROM sqlite_schema AS tables, pragma_table_info(tables.name) AS columns WHERE tables.type = 'table'`,
    )
    .all() as { table: string; column: string }[];
  if (!columns.some(({ table }) => table === 'host')) return NO_TABLES;
  const result = String(sqlite.prepare('PRAGMA integrity_check(1)').get()?.integrity_check);
  if (result !== 'ok') return result.replace(/^\*\*\*.*\n/, '').slice(0, MAX_DETAIL);
  sqlite.function('sha256', (bytes) => sha256(bytes as Uint8Array));
  sqlite.function('crc32', (bytes) => crc32(bytes as Uint8Array));
  for (const { table, column } of columns) {
    const condition = corruptIf(table, column);
    if (condition !== undefined && sqlite.prepare(`SELECT 1 FROM ${table} WHERE ${condition}`).get() !== undefined)
      return `a row of the table ${table} is corrupt`;
  }
  return undefined;
}

const sha256 = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex');
