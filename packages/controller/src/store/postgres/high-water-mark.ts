import { existsSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { z } from 'zod';
import { isDiskFullError } from '../../disk-full.ts';
import { POSITION_FILE } from '../disk/data-directory.ts';
import { writeDurably } from '../disk/write-file.ts';
import type { Position } from './lease.ts';

const SAVE_INTERVAL_MS = 10_000;

export const isBefore = (a: Position, b: Position): boolean =>
  a.timeline < b.timeline || (a.timeline === b.timeline && a.commits < b.commits);

/** The furthest position of the database that this controller has seen. It is kept outside the database, to detect a restore. */
export class HighWaterMark {
  readonly #file: string;
  readonly #consentFile: string;
  #position: Position;
  #seenAt: number;
  #saved: Position;
  #savedAt = Number.NEGATIVE_INFINITY;

  constructor(data: string) {
    this.#file = join(data, POSITION_FILE);
    this.#consentFile = join(data, 'accept-older-database');
    const { seenAt, ...position } = readMark(this.#file);
    this.#position = position;
    this.#seenAt = seenAt;
    this.#saved = this.#position;
  }

  get position(): Position {
    return this.#position;
  }

  /** When the position last advanced, in epoch milliseconds. */
  get seenAt(): number {
    return this.#seenAt;
  }

  /**
   * Refuses a database from before a restore that this controller has seen, unless an operator has accepted it.
   * @throws ControllerError `wrong_database`
   */
  refuseSuperseded({ timeline }: Position): void {
    if (timeline >= this.#position.timeline || existsSync(this.#consentFile)) return;
    throw new ControllerError('wrong_database', 'this database is out of date: a restored one has replaced it', {
      hint: `Check the database URL. To go back to this data and lose all later changes, run: touch ${this.#consentFile}`,
    });
  }

  advance({ timeline, commits }: Position): void {
    if (timeline > this.#position.timeline) {
      // The operator's consent covers one restore.
      rmSync(this.#consentFile, { force: true });
      this.#savedAt = Number.NEGATIVE_INFINITY;
    }
    if (isBefore(this.#position, { timeline, commits })) {
      this.#position = { timeline, commits };
      this.#seenAt = Date.now();
    }
    if (performance.now() - this.#savedAt > SAVE_INTERVAL_MS) this.save();
  }

  save(): void {
    if (this.#saved === this.#position) return;
    this.#savedAt = performance.now();
    try {
      writeDurably(this.#file, `${JSON.stringify({ ...this.#position, seenAt: this.#seenAt })}\n`, 0o600);
      this.#saved = this.#position;
    } catch (error) {
      // The status reports a full disk, and the position is still known in memory.
      if (!isDiskFullError(error)) throw error;
    }
  }
}

function readMark(file: string): Position & { readonly seenAt: number } {
  if (!existsSync(file)) return { timeline: 0, commits: 0, seenAt: 0 };
  try {
    const seenAt = z.int().default(Math.floor(statSync(file).mtimeMs));
    return z.object({ timeline: z.int(), commits: z.int(), seenAt }).parse(JSON.parse(readFileSync(file, 'utf8')));
  } catch (cause) {
    throw new ControllerError('damaged_store', `cannot read ${file}`, { hint: 'Delete the file.', cause });
  }
}
