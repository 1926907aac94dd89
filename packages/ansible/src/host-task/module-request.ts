import type { Dict } from '../jinja/values.ts';

/** One run of a packed module. */
export interface ModuleRequest {
  readonly module: string;
  readonly args: Dict;
  readonly environment: Readonly<Record<string, string>>;
  readonly user: string | undefined;
  /** The content of a temporary file. */
  readonly file: string | undefined;
  readonly noLog: boolean;
  readonly timeoutMs: number;
  /** The task's module, if run-task.py must imitate its action plugin. */
  readonly action?: string | undefined;
  readonly interpreter?: string | undefined;
  /** The user whose home is the working directory, even with `become`. */
  readonly login?: string | undefined;
  readonly checkMode?: boolean | undefined;
  readonly diff?: boolean | undefined;
}
