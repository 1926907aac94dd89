import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, extname, join } from 'node:path';
import { ROOT } from './packages.ts';

/**
 * Packages that get bundled and so cannot read files at run time. Their scripts are embedded in a generated
 * module.
 */
export const BUNDLED = ['packages/resources', 'packages/roles'];

export const moduleOf = (folder: string): string => join(ROOT, folder, 'src/generated/programs.ts');

/** Generates that module, with one constant per script: `put-back.sh` becomes `PUT_BACK`. */
export function programsOf(folder: string): string {
  const home = join(ROOT, folder, 'src');
  const lines = globSync('**/*.{sh,py}', { cwd: home })
    .toSorted()
    .map((file) => {
      const name = basename(file, extname(file)).toUpperCase().replaceAll('-', '_');
      return `/** ${file} */\nexport const ${name} =\n  ${JSON.stringify(readFileSync(join(home, file), 'utf8'))};`;
    });
  return `// Made from the .sh files of this package by publish/programs.ts: change those, then run \`npm run generate\`.\n${lines.join('\n')}\n`;
}

if (import.meta.main) for (const folder of BUNDLED) writeFileSync(moduleOf(folder), programsOf(folder));
