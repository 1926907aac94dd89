import type { Host } from '../contract/host.ts';
import { textAt } from '../host/text-at.ts';
import type { Revision } from './model.ts';

const DIRECTORY = '/var/lib/rolecall-compose';
const MAX_KEPT = 20;
const ROOT = { owner: 'root', group: 'root' } as const;

const pathOf = (project: string): string => `${DIRECTORY}/${project}.json`;

/** Returns the revisions of a project, starting with the current one. */
export async function revisionsOf(host: Host, project: string): Promise<readonly Revision[]> {
  return JSON.parse((await textAt(host, pathOf(project))) ?? '[]');
}

/** Makes a revision the current one. */
export async function record(host: Host, project: string, revision: Revision): Promise<void> {
  const others = (await revisionsOf(host, project)).filter(({ id }) => id !== revision.id);
  const content = new TextEncoder().encode(JSON.stringify([revision, ...others].slice(0, MAX_KEPT)));
  await host.makeDirectory(DIRECTORY, { ...ROOT, mode: 0o700 });
  await host.writeFile(pathOf(project), { content, ...ROOT, mode: 0o600 });
}
