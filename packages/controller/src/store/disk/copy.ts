import { backup, DatabaseSync } from 'node:sqlite';

/** Large enough to copy any store in one step. A commit between two steps would restart the copy. */
const ALL_PAGES = 2 ** 30;

/** Takes a consistent snapshot of a store, even while a controller is writing to it. */
export async function copyStore(from: string, to: string): Promise<void> {
  const reader = new DatabaseSync(from, { readOnly: true });
  try {
    await backup(reader, to, { rate: ALL_PAGES });
  } finally {
    reader.close();
  }
}
