import { execFileSync } from 'node:child_process';
import { relative } from 'node:path';
import { RELEASE } from './build.ts';
import { checkTypes } from './compile.ts';
import { buildDeb } from './deb.ts';
import { ROOT } from './packages.ts';
import { buildProgram, PROGRAM } from './program.ts';
import { buildRpm } from './rpm.ts';

/** Builds the npm tarball and returns its path. */
export function buildTarball(): string {
  const args = ['pack', '--silent', '--pack-destination', 'dist', `./${relative(ROOT, PROGRAM)}`];
  return `dist/${execFileSync('npm', args, { cwd: ROOT, encoding: 'utf8' }).trim()}`;
}

export const BUILDERS = { deb: () => buildDeb(), rpm: () => buildRpm(), npm: buildTarball } as const;

/** `npm run package -- deb rpm npm` builds packages in `dist`. The RPM needs rpmbuild, so it is not a default. */
if (import.meta.main) {
  const names = process.argv.slice(2);
  const formats = (names.length === 0 ? ['deb', 'npm'] : names) as (keyof typeof BUILDERS)[];
  const unknown = formats.find((name) => !Object.hasOwn(BUILDERS, name));
  if (unknown !== undefined) {
    console.error(`there is no package for ${unknown}: npm run package -- ${Object.keys(BUILDERS).join(' | ')}`);
    process.exit(1);
  }
  checkTypes();
  await buildProgram(RELEASE);
  for (const name of formats) console.log(await BUILDERS[name]());
}
