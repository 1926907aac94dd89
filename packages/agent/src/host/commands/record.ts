import { closeSync, mkdirSync, openSync, readdirSync, readFileSync, rmSync, statfsSync } from 'node:fs';
import { join } from 'node:path';
import { ResourceError } from '@rolecall/resources/error';
import { syncDirectory, writeDurably } from '../../durable.ts';
import { codeOf } from '../../error.ts';
import type { CommandId } from '../contract.ts';
import { explainFileError } from '../files/failure.ts';
import { type CommandPaths, type Folders, spoolsOf } from './paths.ts';

/** A command's metadata, written to disk before the command starts. */
export interface CommandRecord {
  readonly id: CommandId;
  /** The program name, for display. */
  readonly program: string;
  readonly bootId: string;
  readonly tty: boolean;
  readonly streamed?: boolean | undefined;
  /** The spool is in memory, because the disk was nearly full. */
  readonly inMemory?: boolean | undefined;
  /** Mount points that systemd creates and later removes. */
  readonly mountPoints: readonly string[];
}

const RECORD = 'record.json';

/** Two full spools, and some room for other writers. */
const MIN_FREE_BYTES = 160 * 1024 * 1024;
const MIN_FREE_INODES = 200;

/** Whether the disk may be unable to hold the output of another command. */
export function isNearlyFull({ state }: Folders): boolean {
  const { bfree, bsize, files, ffree } = statfsSync(state);
  // File systems without a fixed number of inodes, such as Btrfs, report 0 for both counts.
  return bfree * bsize < MIN_FREE_BYTES || (files > 0 && ffree < MIN_FREE_INODES);
}

/** Creates the spool with its files in advance, so that their directory entries are already allocated. */
export function createRecord(record: CommandRecord, places: CommandPaths): void {
  try {
    mkdirSync(join(places.spool, '..'), { recursive: true, mode: 0o700 });
    mkdirSync(places.spool, { mode: 0o700 });
    for (const stream of record.tty ? ['terminal'] : ['stdout', 'stderr']) {
      closeSync(openSync(join(places.spool, stream), 'wx', 0o600));
    }
    writeDurably(join(places.spool, RECORD), JSON.stringify(record));
    syncDirectory(join(places.spool, '..'));
  } catch (thrown) {
    if (codeOf(thrown) === 'EEXIST') {
      throw new ResourceError('command_exists', `command ${record.id} has already been started`);
    }
    rmSync(places.spool, { recursive: true, force: true });
    throw explainFileError(thrown, 'saving command output in', places.spool, join(places.spool, '..', '..'));
  }
}

/**
 * Returns the records of all commands that were started and not forgotten. A spool without a record never started, and
 * is deleted.
 */
export function readRecords(folders: Folders): readonly CommandRecord[] {
  const root = spoolsOf(folders);
  return listDirectory(root).flatMap((name) => {
    const record = readRecord(join(root, name));
    if (record === undefined) rmSync(join(root, name), { recursive: true, force: true });
    return record ?? [];
  });
}

function listDirectory(directory: string): readonly string[] {
  try {
    return readdirSync(directory);
  } catch (thrown) {
    if (codeOf(thrown) === 'ENOENT') return [];
    throw thrown;
  }
}

function readRecord(spool: string): CommandRecord | undefined {
  try {
    return JSON.parse(readFileSync(join(spool, RECORD), 'utf8'));
  } catch (thrown) {
    if (codeOf(thrown) === 'ENOENT') return undefined;
    throw thrown;
  }
}

export function removeCommandPaths(places: CommandPaths): void {
  rmSync(places.memory, { recursive: true, force: true });
  rmSync(places.spool, { recursive: true, force: true });
}
