import { DatabaseSync } from 'node:sqlite';
import { versionIn } from './file-names.ts';
import type { FileIndex } from './model.ts';

/** Creates an index in a temporary database, because millions of names would not fit in memory. */
export function createIndex(path: string): FileIndex {
  const database = new DatabaseSync(path);
  database.exec(`
    PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF; PRAGMA cache_size = -32000;
    CREATE TABLE files (version, file, size, marked, expires, PRIMARY KEY (version, file)) WITHOUT ROWID;
    BEGIN`);
  const insert = database.prepare('INSERT OR REPLACE INTO files VALUES (?, ?, ?, 0, NULL)');
  const remove = database.prepare('DELETE FROM files WHERE version = ? AND file = ?');
  const sizeOf = database.prepare('SELECT size FROM files WHERE version = ? AND file = ?');
  const mark = database.prepare('UPDATE files SET marked = 1, expires = ? WHERE version = ? AND file = ?');
  const marked = database.prepare('SELECT file FROM files WHERE marked');
  const find = database.prepare('SELECT * FROM files WHERE version = ? AND size = ? ORDER BY marked DESC');
  return {
    add: ({ file, size }) => void insert.run(versionIn(file), file, size),
    remove: (file) => void remove.run(versionIn(file), file),
    has: ({ file, size }) => sizeOf.get(versionIn(file), file)?.size === size,
    mark: (file, expires) => void mark.run(expires ?? null, versionIn(file), file),
    *marked() {
      for (const { file } of marked.iterate()) yield String(file);
    },
    firstMarked: () => marked.get()?.file as string | undefined,
    find(version, size) {
      const row = find.get(version, size);
      return row && { file: String(row.file), isMarked: row.marked === 1, expires: row.expires?.toString() };
    },
  };
}
