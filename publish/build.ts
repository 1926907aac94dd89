import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type BuildOptions, packAgent } from './agent.ts';
import { checkTypes, compile } from './compile.ts';
import { copyFiles, renameImports } from './files.ts';
import { type Common, publishedManifest } from './manifest.ts';
import { buildManual } from './manual/build.ts';
import { publishedPackages, ROOT, readJson } from './packages.ts';
import { packPage } from './web.ts';

/** The options for everything that users download. */
export const RELEASE: BuildOptions = { xzLevel: 6, withManual: true };

/**
 * Builds each published package's `dist`, which `lerna publish --contents dist` uploads unchanged. Returns those
 * directories.
 */
export async function buildPackages(options: BuildOptions = {}): Promise<readonly string[]> {
  const all = publishedPackages();
  const common = readJson<Common>(join(ROOT, 'package.json'));
  for (const { folder } of all) rmSync(join(ROOT, folder, 'dist'), { recursive: true, force: true });
  compile(all);
  for (const pkg of all) {
    copyFiles(pkg);
    renameImports(pkg);
    const manifest = `${JSON.stringify(publishedManifest(pkg, all, common), null, 2)}\n`;
    writeFileSync(join(ROOT, pkg.folder, 'dist/package.json'), manifest);
  }
  await packPage();
  if (options.withManual) buildManual(join(ROOT, 'packages/controller/dist/manual'));
  await packAgent(options);
  return all.map(({ folder }) => join(ROOT, folder, 'dist'));
}

if (import.meta.main) {
  checkTypes();
  for (const dist of await buildPackages(RELEASE)) console.log(dist);
}
