/** A mount, from a line of `/proc/PID/mountinfo`. See proc(5). */
export interface Place {
  /** Major and minor number of the device. */
  readonly device: string;
  /** Directory within the file system that forms the root of the mount. */
  readonly root: string;
  readonly path: string;
}

const unescapeOctal = (field: string): string =>
  field.replace(/\\([0-7]{3})/g, (_, octal: string) => String.fromCharCode(Number.parseInt(octal, 8)));

export const parseMountinfo = (mountinfo: string): readonly Place[] =>
  mountinfo.split('\n').flatMap((line) => {
    const [, , device, root, path] = line.split(' ');
    return device === undefined || root === undefined || path === undefined
      ? []
      : [{ device, root: unescapeOctal(root), path: unescapeOctal(path) }];
  });

export const join = (directory: string, rest: string): string => `${directory === '/' ? '' : directory}${rest}` || '/';

/** Resolves a path to its device and its location on that device, using the innermost and most recent mount. */
export function placeOf(places: readonly Place[], path: string): Omit<Place, 'path'> | undefined {
  let best: Place | undefined;
  for (const place of places) {
    const containsPath = path === place.path || path.startsWith(place.path === '/' ? '/' : `${place.path}/`);
    if (containsPath && place.path.length >= (best?.path.length ?? 0)) best = place;
  }
  if (best === undefined) return undefined;
  return { device: best.device, root: join(best.root, path.slice(best.path === '/' ? 0 : best.path.length)) };
}
