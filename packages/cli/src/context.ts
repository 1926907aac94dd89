import type { DiagnosticLog } from './diagnostic-log.ts';

/** Passed to every command: the output streams, the environment and the global options. */
export interface Context {
  readonly stdout: NodeJS.WriteStream;
  readonly stderr: NodeJS.WriteStream;
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly options: GlobalOptions;
  /** Collects the codes of the errors that the command has printed. */
  readonly errorCodes?: Set<string>;
  readonly diagnostics?: DiagnosticLog;
}

export interface GlobalOptions {
  /** `https://HOST:PORT`, several of them separated by commas, or the path of a controller's socket. */
  readonly controller?: string;
  /** The name of a login that `controller login` has saved. */
  readonly context?: string;
  /** Data directory of a local controller. */
  readonly data?: string;
  /** Path of the operator token file, for a remote controller. */
  readonly tokenFile?: string;
  /** Path of the CA certificate, for a remote controller. */
  readonly ca?: string;
  /** Whether to use the state of `--ssh` and `--local` runs, through a temporary controller. */
  readonly standalone?: boolean;
  /** Whether to print stack traces. */
  readonly debug?: boolean;
}
