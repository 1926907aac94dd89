import { type Place, parseMountinfo } from '../host/mountinfo.ts';

const join = (directory: string, rest: string): string => `${directory === '/' ? '' : directory}${rest}` || '/';

/** Resolves a path to its device and its location on that device, using the innermost and most recent mount. */
function placeOf(places: readonly Place[], path: string): Omit<Place, 'path'> | undefined {
  let best: Place | undefined;
  for (const place of places) {
    const containsPath = path === place.path || path.startsWith(place.path === '/' ? '/' : `${place.path}/`);
    if (containsPath && place.path.length >= (best?.path.length ?? 0)) best = place;
  }
  if (best === undefined) return undefined;
  return { device: best.device, root: join(best.root, path.slice(best.path === '/' ? 0 : best.path.length)) };
}

/**
 * Returns true if `path` is a bind mount of `source`. The kernel does not record the source of a bind mount, so this
 * compares the device and location of both.
 */
export function isBindMountOf(mountinfo: string, path: string, source: string): boolean {
  const places = parseMountinfo(mountinfo);
  const mounted = places.findLast((place) => place.path === path);
  const expected = placeOf(places, source);
  return (
    mounted?.device === expected?.device &&
    join(mounted?.root ?? '', '') === join(expected?.root ?? '', '').replace(/(.)\/$/, '$1')
  );
}

/** Returns the directory that is bound at `path`, relative to its file system, for use in messages. */
export const rootAt = (mountinfo: string, path: string): string =>
  parseMountinfo(mountinfo).findLast((place) => place.path === path)?.root ?? 'another directory';
