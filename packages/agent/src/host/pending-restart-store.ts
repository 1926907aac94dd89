import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { PendingRestart } from '@rolecall/resources';
import { ResourceError } from '@rolecall/resources/error';
import { writeDurably } from '../durable.ts';
import { codeOf } from '../error.ts';
import { explainFileError } from './files/failure.ts';

/** A point in time, relative to a boot. */
export interface Moment {
  readonly bootId: string;
  /** CLOCK_MONOTONIC, microseconds. */
  readonly at: number;
}

/** A pending action on a service, triggered by one resource. */
export interface PendingAction {
  /** The unit name including its suffix, such as `redis-server.service`. */
  readonly service: string;
  readonly action: PendingRestart['action'];
  readonly because: string;
  /** True while the resource's write may be in progress. */
  readonly isExpected: boolean;
  /** When the resource was last written, if ever. */
  readonly written?: Moment | undefined;
}

/** Stores all pending actions in one small file, which is replaced atomically and synced. */
export class PendingRestartStore {
  readonly #path: string;
  #debts: readonly PendingAction[];

  constructor(directory: string) {
    mkdirSync(directory, { recursive: true, mode: 0o700 });
    this.#path = join(directory, 'owed.json');
    this.#debts = load(this.#path);
  }

  get debts(): readonly PendingAction[] {
    return this.#debts;
  }

  /** Durably replaces the stored actions. A failed write changes nothing. */
  replace(debts: readonly PendingAction[]): void {
    try {
      writeDurably(this.#path, `${JSON.stringify({ version: 1, debts }, undefined, 1)}\n`);
    } catch (thrown) {
      throw explainFileError(thrown, 'Writing', this.#path, join(this.#path, '..'));
    }
    this.#debts = debts;
  }
}

function load(path: string): readonly PendingAction[] {
  try {
    return parse(readFileSync(path, 'utf8'));
  } catch (cause) {
    if (codeOf(cause) === 'ENOENT') return [];
    throw new ResourceError('owed_unreadable', `cannot read pending service restarts from ${path}`, {
      hint: 'Restart the services that Rolecall manages on this host, then remove the file.',
      cause,
    });
  }
}

function parse(text: string): readonly PendingAction[] {
  const { version, debts } = JSON.parse(text);
  if (version !== 1 || !Array.isArray(debts)) throw new Error('unsupported file format');
  return debts;
}
