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
