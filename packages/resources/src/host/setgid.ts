import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import type { Host } from '../contract/host.ts';
import type { PlannedWrite } from '../contract/provider.ts';
import type { Stated } from './ownership.ts';
import { folderOf } from './paths.ts';

const SETGID = 0o2000;

/**
 * Returns a warning if other programs would give a new entry the group of its directory, or another ACL. The playbook
 * converter recognizes both messages by their wording.
 */
export async function setgidWarnings(
  host: Host,
  {
    params,
    state,
    going,
    back,
  }: PlannedWrite<
    Stated & {
      readonly path: string;
      readonly keepOwnership?: boolean | undefined;
      readonly parents?: boolean | undefined;
    },
    unknown
  >,
): Promise<readonly DiagnosticText[]> {
  if (going || (back ?? state) !== undefined) return [];
  // Tasks from Ansible have these options. Other resources don't pay for the process.
  const checksAcl = params.keepOwnership || (params.parents && params.mode === undefined);
  if (!checksAcl && params.group !== undefined) return [];
  for (let directory = folderOf(params.path); directory !== '/'; directory = folderOf(directory)) {
    const entry = await host.stat(directory);
    if (entry === undefined) continue;
    if (checksAcl && (await host.query(['ls', '-ldL', directory])).stdout[10] === '+')
      return [diagnostic('inherited_access', `its mode limits any ACL that it inherits from ${directory}`)];
    if (params.group !== undefined || (entry.mode & SETGID) === 0 || entry.group === 'root') return [];
    return [
      diagnostic(
        'inherited_access',
        `it does not inherit the group ${entry.group} from the setgid directory ${directory}`,
      ),
    ];
  }
  return [];
}
