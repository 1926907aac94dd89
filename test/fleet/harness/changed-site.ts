import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/**
 * A temporary copy of a site and its `files` directory, with text replacements. It is placed next to the original so
 * that its imports resolve.
 */
export interface ChangedSite extends Disposable {
  readonly path: string;
}

export function changedSite(site: string, ...changes: readonly (readonly [from: string, to: string])[]): ChangedSite {
  const folder = mkdtempSync(join(dirname(site), 'changed-'));
  const path = join(folder, 'site.ts');
  cpSync(site, path);
  const files = join(dirname(site), 'files');
  if (existsSync(files)) cpSync(files, join(folder, 'files'), { recursive: true });
  const before = readFileSync(path, 'utf8');
  const after = changes.reduce((text, [from, to]) => {
    if (!before.includes(from) && !text.includes(from)) throw new Error(`${site} has no ${from}`);
    return text.replaceAll(from, to);
  }, before);
  writeFileSync(path, after);
  return { path, [Symbol.dispose]: () => rmSync(folder, { recursive: true, force: true }) };
}

/** Returns the change that makes an example install an uploaded build instead of upstream's `version`. */
export const uploaded = (version: string, sha256: string): readonly [from: string, to: string] => [
  `version: '${version}'`,
  `version: '${version}', sha256: '${sha256}'`,
];
