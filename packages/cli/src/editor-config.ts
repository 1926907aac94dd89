import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { editorConfigFor } from '@rolecall/compiler/tsconfig';

/** Has the paths of this machine's installation. A site's own tsconfig.json extends it, and so can be shared. */
export const GENERATED_CONFIG = './.rolecall/tsconfig.json';

/** Writes the generated configuration next to a site file, if the tsconfig.json there uses it. */
export function refreshEditorConfig(site: string): void {
  const directory = dirname(resolve(site));
  const shared = join(directory, 'tsconfig.json');
  if (!existsSync(shared) || !readFileSync(shared, 'utf8').includes(GENERATED_CONFIG)) return;
  const file = join(directory, GENERATED_CONFIG);
  try {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(join(dirname(file), '.gitignore'), '*\n');
    writeFileSync(file, `${JSON.stringify(editorConfigFor(resolve(site)), null, 2)}\n`);
  } catch (error) {
    // Only editors need the file, and a checkout may be read-only.
    if (!['EACCES', 'EROFS', 'EPERM'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
  }
}
