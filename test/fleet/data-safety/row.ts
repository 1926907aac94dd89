import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { LabHost } from '../../lab/lab.ts';
import type { Fleet } from '../harness/fleet.ts';

/** One role on the host h1. */
export interface Server {
  readonly fleet: Fleet;
  readonly host: LabHost;
  /** The path of the site file. */
  readonly site: string;
  /** Runs `controller`, and logs its output. Throws unless it exits with 0. */
  controller(...args: readonly string[]): Promise<string>;
}

/** Describes one role to the data-safety suite. The file is named after the role. */
export interface Row {
  /** The guarded unit. */
  readonly unit: string;
  /** The mount point of the data disk. */
  readonly volume: string;
  readonly cachedPackages?: readonly string[];
  /** Runs once, to add artifacts, secrets and other hosts. */
  prepare?(fleet: Fleet): Promise<unknown>;
  /** Runs on the new host, and again after it is reinstalled. */
  prepareHost?(fleet: Fleet, host: string): Promise<unknown>;
  /** Returns the text of a site for h1. Use `siteText`. */
  site(fleet: Fleet): string | Promise<string>;
  /** Stops everything that uses the volume. Default: stops `unit`. */
  stop?(server: Server): Promise<unknown>;
  /** Durably stores the items `first` to `last`. It is retried until the service is up, so it must be idempotent. */
  write(server: Server, first: number, last: number): Promise<unknown>;
  /** Counts the items with the service's own client. Rejects while the service is down. */
  count(server: Server): Promise<number>;
  readonly scheduledBackups?: {
    /** The timer's service. */
    readonly unit: string;
    /** The mount point of the disk for backups. */
    readonly directory: string;
    /** How many backups the site keeps. */
    readonly keep: number;
    /** Returns the names of the backups, oldest first, even if the service is down. Default: lists `directory`. */
    list?(server: Server): Promise<readonly string[]>;
  };
  /** Takes the backup that `restore` uses, once all items are stored. */
  backup?(server: Server): Promise<unknown>;
  /** Restores all items, in the way that the role's README describes. */
  restore?(server: Server): Promise<unknown>;
  /** How to follow the message of an apply that is refused although the data disk is mounted. */
  readonly advice?: readonly {
    readonly when: RegExp;
    follow(server: Server, match: RegExpExecArray): Promise<unknown>;
  }[];
}

const ROWS = join(import.meta.dirname, 'rows');

export const ROW_NAMES = readdirSync(ROWS)
  .filter((file) => file.endsWith('.ts'))
  .map((file) => basename(file, '.ts'));

export const loadRow = async (name: string): Promise<Row> => (await import(join(ROWS, `${name}.ts`))).row;
