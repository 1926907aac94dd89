import type { Host } from '../contract/host.ts';
import type { PlannedWrite } from '../contract/provider.ts';
import type { Stated } from './ownership.ts';
import { folderOf } from './paths.ts';

const SETGID = 0o2000;

/** Returns a warning if other programs would give a new entry the group of its directory. */
export async function setgidWarnings(
  host: Host,
  { params, state, going, back }: PlannedWrite<Stated & { readonly path: string }, unknown>,
): Promise<readonly string[]> {
  if (going || (back ?? state ?? params.group) !== undefined) return [];
  for (let directory = folderOf(params.path); directory !== '/'; directory = folderOf(directory)) {
    const entry = await host.stat(directory);
    if (entry === undefined) continue;
    if ((entry.mode & SETGID) === 0 || entry.group === 'root') return [];
    return [`It does not inherit the group ${entry.group} from the setgid directory ${directory}. Set \`group\``];
  }
  return [];
}
