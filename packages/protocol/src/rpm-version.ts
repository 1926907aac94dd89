/** Splits `[EPOCH:]VERSION[-RELEASE]`. */
function partsOf(text: string) {
  const [, epoch, version = '', release] = /^(?:(\d+):)?(.*?)(?:-([^-]*))?$/s.exec(text) ?? [];
  return { epoch, version, release };
}

/** Sort order: `~`, the end of the string, `^`, letters, digits. */
function rankOf(segment: string): number {
  const special = ['~', '', '^'].indexOf(segment);
  if (special !== -1) return special;
  return /\d/.test(segment) ? 4 : 3;
}

function compareSegments(a: string, b: string): number {
  if (rankOf(a) !== rankOf(b)) return Math.sign(rankOf(a) - rankOf(b));
  const [left, right] = /\d/.test(a) ? [BigInt(a), BigInt(b)] : [a, b];
  return Number(left > right) - Number(left < right);
}

/** All other characters are separators, so `1.0` equals `1_0`. */
const segmentsOf = (text: string): readonly string[] => text.match(/\d+|[A-Za-z]+|[~^]/g) ?? [];

function compareParts(a: string, b: string): number {
  const [left, right] = [segmentsOf(a), segmentsOf(b)];
  for (let index = 0; index < Math.max(left.length, right.length); index++) {
    const order = compareSegments(left[index] ?? '', right[index] ?? '');
    if (order !== 0) return order;
  }
  return 0;
}

/** Compares two versions as rpm does, and returns -1, 0 or 1. A missing release sorts before any other. */
export function compareRpmVersions(a: string, b: string): number {
  const [left, right] = [partsOf(a), partsOf(b)];
  return (
    compareParts(left.epoch ?? '0', right.epoch ?? '0') ||
    compareParts(left.version, right.version) ||
    Number(left.release !== undefined) - Number(right.release !== undefined) ||
    compareParts(left.release ?? '', right.release ?? '')
  );
}

/** Compares an installed version with one from a query. The epoch and release count only if the query has them. */
export function compareRpmAsTyped(installed: string, typed: string): number {
  const [left, right] = [partsOf(installed), partsOf(typed)];
  return (
    (right.epoch === undefined ? 0 : compareParts(left.epoch ?? '0', right.epoch)) ||
    compareParts(left.version, right.version) ||
    (right.release === undefined ? 0 : compareParts(left.release ?? '', right.release))
  );
}
