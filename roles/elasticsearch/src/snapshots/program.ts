import { snapshotProgram } from '../host-programs.ts';
import type { SnapshotParams } from './params.ts';
import { registration } from './registration.ts';

/** Options for one task, in addition to the site's. */
export interface TaskOptions {
  readonly to?: string | undefined;
  /** Path of the backup file. */
  readonly file?: string;
  readonly skipClosed?: boolean;
  readonly takeOver?: boolean;
}

type Task = 'registered' | 'register' | 'ready' | 'backup' | 'prune' | 'restore' | 'drill';

/** Returns the command line for a task. */
export function snapshotTask(task: Task, params: SnapshotParams, options: TaskOptions = {}): readonly string[] {
  const repositories = Object.entries(params.repositories).map(([name, declared]) => [
    name,
    { ...registration(name, declared), local: declared.type === 'local' ? declared.location : undefined },
  ]);
  const to = options.to ?? params.to;
  return snapshotProgram.argv(
    task,
    JSON.stringify({ ...options, to, keep: params.keep, repositories: Object.fromEntries(repositories) }),
  );
}
