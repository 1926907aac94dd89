import { snapshotProgram } from '../host-programs.ts';
import type { Repository, SnapshotParams } from './params.ts';

/** Returns a repository in the form of the server's API. S3 credentials are in the keystore instead. */
function registration(name: string, declared: Repository): object {
  if (declared.type === 'local') return { type: 'fs', settings: { location: `${declared.location}/repository` } };
  const extra = { ...declared.settings, ...(declared.readonly ? { readonly: true } : {}) };
  if (declared.type === 'fs') return { type: 'fs', settings: { ...extra, location: declared.location } };
  const { bucket, basePath, endpoint, region } = declared;
  const server =
    endpoint === undefined ? {} : { endpoint, protocol: endpoint.split(':', 1).join(), path_style_access: true };
  return { type: 's3', settings: { ...server, ...extra, bucket, client: name, base_path: basePath, region } };
}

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
