import { join, parseMountinfo, placeOf } from '../host/mountinfo.ts';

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
