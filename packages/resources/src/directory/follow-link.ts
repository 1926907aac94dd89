import { posix } from 'node:path';
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';

/** The kernel's limit. */
const MAX_LINKS = 40;

/**
 * Returns the real path behind a symbolic link, or `path` if it is not one. Throws if a user other than root could have
 * created a link on the way.
 */
export async function followLink(host: Host, path: string): Promise<string> {
  if ((await host.stat(path))?.type !== 'link') return path;
  const segments = path.split('/');
  let real = '/';
  let links = 0;
  for (let segment = segments.shift(); segment !== undefined; segment = segments.shift()) {
    const next = posix.join(real, segment);
    const target = next === '/' ? undefined : (await host.stat(next))?.target;
    if (target === undefined) {
      real = next;
      continue;
    }
    if (++links > MAX_LINKS) throw new ResourceError('link_loop', `too many levels of symbolic links in ${path}`);
    await requireRootsLink(host, next);
    segments.unshift(...target.split('/'));
    if (target.startsWith('/')) real = '/';
  }
  return real;
}

/** A user who controls the link would otherwise choose which directory gets the declared owner. */
async function requireRootsLink(host: Host, link: string): Promise<void> {
  for (let path = link; path !== '/'; path = posix.dirname(path)) {
    const entry = await host.stat(path);
    if (entry?.owner === 'root' && (path === link || (entry.mode & 0o022) === 0)) continue;
    throw new ResourceError(
      'link_in_path',
      `${link} is a symbolic link, and was not followed because a user other than root controls ${path}. Use the real path or a bind mount${path === link ? `, or run: chown -h root ${link}` : '.'}`,
    );
  }
}
