import { posix } from 'node:path';
import { type Dict, textOf } from '../jinja/values.ts';
import { directoriesOf, setsDirectories } from '../modules/module-arguments.ts';
import type { ModuleRequest } from './module-request.ts';
import type { Call } from './spec.ts';

/** Copies a directory as Ansible's action plugin does: with `copy` for each file, and then `file` for each directory. */
export async function copyDirectory(
  files: NonNullable<Call['directory']>,
  request: ModuleRequest,
  run: (request: ModuleRequest) => Promise<Dict>,
): Promise<Dict> {
  const { args } = request;
  // With a trailing slash, `copy` creates the missing directories.
  const dest = posix.join(textOf(args.dest), '/');
  const copies = files.map(([path, file]) => ({
    file,
    args: { ...args, dest, _original_basename: path, follow: false },
  }));
  const attributes = { state: 'directory', owner: args.owner, group: args.group, mode: args.directory_mode };
  const directories = (setsDirectories(args) ? directoriesOf(files.map(([path]) => path)) : []).map((path) => ({
    module: 'file',
    args: { ...attributes, path: `${dest}${path}` },
  }));
  let changed = false;
  for (const step of [...copies, ...directories]) {
    const result = await run({ ...request, ...step });
    if (result.failed === true) return result;
    changed ||= result.changed === true;
  }
  return { changed, dest };
}
