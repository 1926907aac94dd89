import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { z } from 'zod';
import { isDiskFullError } from '../../disk-full.ts';
import { POSITION_FILE } from '../data-directory.ts';
import { writeDurably } from '../write-file.ts';
import type { Position } from './lease.ts';

const SAVE_INTERVAL_MS = 10_000;

export const isBefore = (a: Position, b: Position): boolean =>
  a.timeline < b.timeline || (a.timeline === b.timeline && a.commits < b.commits);

/** The furthest position of the database that this controller has seen. It is kept outside the database, to detect a restore. */
export class HighWaterMark {
  readonly #file: string;
  #position: Position;
  #saved: Position;
  #savedAt = Number.NEGATIVE_INFINITY;

  constructor(data: string) {
    this.#file = join(data, POSITION_FILE);
    this.#position = existsSync(this.#file) ? readPosition(this.#file) : { timeline: 0, commits: 0 };
    this.#saved = this.#position;
  }

  get position(): Position {
    return this.#position;
  }

  advance({ timeline, commits }: Position): void {
    if (isBefore(this.#position, { timeline, commits })) this.#position = { timeline, commits };
    if (performance.now() - this.#savedAt > SAVE_INTERVAL_MS) this.save();
  }

  save(): void {
    if (this.#saved === this.#position) return;
    this.#savedAt = performance.now();
    try {
      writeDurably(this.#file, `${JSON.stringify(this.#position)}\n`, 0o600);
      this.#saved = this.#position;
    } catch (error) {
      // The status reports a full disk, and the position is still known in memory.
      if (!isDiskFullError(error)) throw error;
    }
  }
}

function readPosition(file: string): Position {
  try {
    return z.object({ timeline: z.int(), commits: z.int() }).parse(JSON.parse(readFileSync(file, 'utf8')));
  } catch (cause) {
    throw new ControllerError('damaged_store', `Cannot read ${file}`, { hint: 'Delete the file.', cause });
  }
}
