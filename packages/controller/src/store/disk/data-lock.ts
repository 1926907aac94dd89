import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { ControllerError } from '@rolecall/protocol/controller-error';

/** A controller's exclusive lock on a data directory. The kernel releases it when the process dies for any reason. */
export interface DataLock {
  release(): void;
}

/** How long to wait for a controller that is shutting down. */
const WAIT_MS = 1_000;

/** Keeps the connections reachable. Garbage-collecting one would release its lock. */
const held = new Set<DatabaseSync>();

/**
 * Locks the data directory for this process. Node has no `flock`, so this takes an SQLite lock on a separate file.
 * @throws ControllerError `data_in_use`, naming the directory and the holder's process id
 */
export function lockData(directory: string): DataLock {
  const file = new DatabaseSync(join(directory, 'lock.db'));
  try {
    file.exec(`PRAGMA busy_timeout = ${WAIT_MS}; BEGIN EXCLUSIVE`);
  } catch (cause) {
    file.close();
    throw new ControllerError(
      'data_in_use',
      `${directory} is in use by another controller${describeHolder(directory)}`,
      {
        hint: 'stop the other controller, or choose another directory with --data',
        cause,
      },
    );
  }
  writeFileSync(join(directory, 'controller.pid'), `${process.pid}\n`);
  held.add(file);
  return {
    release: () => {
      held.delete(file);
      file.close();
    },
  };
}

function describeHolder(directory: string): string {
  try {
    return ` (process ${readFileSync(join(directory, 'controller.pid'), 'utf8').trim()})`;
  } catch {
    // The holder has the lock but hasn't written its pid yet.
    return '';
  }
}
