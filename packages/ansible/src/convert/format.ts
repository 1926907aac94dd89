import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Only these are generated. A role's `files/` may have TypeScript of its own, which must stay as it is. */
const GENERATED = ['*.ts', 'plays/*/play.ts', 'roles/*/role.ts', 'vars/*.ts'];

/** Formats the code that an import has written to a directory. */
export async function formatImport(into: string): Promise<void> {
  const [{ format }, ...plugins] = await Promise.all([
    import('prettier/standalone'),
    import('prettier/plugins/babel'),
    import('prettier/plugins/estree'),
  ]);
  const options = { parser: 'babel-ts', plugins, printWidth: 120, singleQuote: true };
  for (const name of globSync(GENERATED, { cwd: into })) {
    const path = join(into, name);
    writeFileSync(path, await format(readFileSync(path, 'utf8'), options));
  }
}
