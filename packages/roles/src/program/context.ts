import type { WarningText } from '@rolecall/protocol/diagnostic';
import type { Duration } from './duration.ts';
import type { Waiting } from './wait.ts';

export interface Clock {
  /** Milliseconds from an arbitrary start. Setting the host's time does not affect it. */
  now(): number;
  date(): Date;
  sleep(duration: Duration): Promise<void>;
}

/** Small text files. */
export interface Files {
  /** Returns undefined only if the file does not exist. */
  read(path: string): Promise<string | undefined>;
  /** Replaces the file atomically, and syncs it. `mode` defaults to 0o600. */
  write(path: string, content: string, options?: { readonly mode?: number }): Promise<void>;
  /** Does nothing if the file does not exist. */
  remove(path: string): Promise<void>;
}

export interface RunOptions {
  /** @default '5m' */
  readonly timeout?: Duration;
  readonly input?: string;
  /** Added to the program's own environment. */
  readonly environment?: Readonly<Record<string, string>>;
  /**
   * Whether an exit code other than 0 throws.
   * @default true
   */
  readonly check?: boolean;
}

export interface Completed {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** A task's access to its host. A fault sweep simulates all of it. */
export interface ProgramContext<Settings = unknown> extends Waiting {
  /** The arguments after the task's name. */
  readonly args: readonly string[];
  /** The `settings` that the role passed to `install`. */
  readonly settings: Settings;
  readonly clock: Clock;
  readonly files: Files;
  /** Reads one of the `secrets` that the role passed to `install`, and redacts it from then on. */
  secret(name: string): Promise<string>;
  /** Hides a value in later errors and warnings. */
  redact(value: string): void;
  /** Runs a program without a shell. Throws if it cannot start, times out, is killed, or prints over 64 MiB. */
  run(argv: readonly string[], options?: RunOptions): Promise<Completed>;
  /** Writes a line to standard output, unchanged. */
  print(line: string): void;
  /** Writes a warning, which the result of the run shows. */
  warn(message: WarningText): void;
}
