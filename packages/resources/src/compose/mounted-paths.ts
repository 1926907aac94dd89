import type { Host } from '../contract/host.ts';
import { containersOf, hasDocker } from './docker.ts';

export { hasHiddenMounts } from './paths.ts';

/** Returns the host's paths that a project's containers mount now. @throws ResourceError if Docker does not answer */
export async function mountedPaths(host: Host, project: string): Promise<readonly string[]> {
  const containers = (await hasDocker(host)) ? await containersOf(host, project) : [];
  return containers.flatMap(({ mounts }) => mounts.map(({ source }) => source)).filter((path) => path.startsWith('/'));
}
