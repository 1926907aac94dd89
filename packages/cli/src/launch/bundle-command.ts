import { readFile } from 'node:fs/promises';
import { basename, dirname, extname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { hashOf } from '@rolecall/compiler/hash';
import { build, type Plugin, transform } from 'esbuild';

/** `.ts` in a clone, `.js` in a published package. */
const EXTENSION = extname(import.meta.filename);
const CLI = dirname(import.meta.dirname);

/** A script that evaluates to a function of `module` and `require`, and the source files that it was built from. */
export interface BundledCommand {
  readonly text: string;
  readonly sha256: string;
  readonly inputs: readonly string[];
}

/** Bundles the command line with one of its commands. Throws esbuild's errors. */
export async function bundleCommand(command: string): Promise<BundledCommand> {
  const { outputFiles, metafile } = await build({
    entryPoints: [join(CLI, `main${EXTENSION}`)],
    absWorkingDir: CLI,
    bundle: true,
    write: false,
    metafile: true,
    format: 'cjs',
    platform: 'node',
    target: 'node26',
    // A script has no module loader, so `import()` becomes `require()`.
    supported: { 'dynamic-import': false },
    // These are large, and only a changed site or a saved plan needs them.
    external: ['esbuild', 'zod'],
    minifyWhitespace: true,
    banner: { js: "(function (module, require) { 'use strict';" },
    footer: { js: '})' },
    tsconfigRaw: '{}',
    logLevel: 'silent',
    plugins: [withoutOtherCommands(command), preserveImportMeta],
  });
  const inputs = Object.keys(metafile.inputs).map((input) => resolve(CLI, input));
  const text = outputFiles[0]?.text ?? '';
  return { text, sha256: hashOf(text), inputs: [...inputs, import.meta.filename] };
}

const withoutOtherCommands = (command: string): Plugin => ({
  name: 'without-other-commands',
  setup({ onResolve }) {
    onResolve({ filter: /^\.\/commands\// }, ({ path, kind, resolveDir }) =>
      kind === 'dynamic-import' && basename(path, EXTENSION) !== command
        ? { path: join(resolveDir, path), external: true }
        : undefined,
    );
    // These would pull in the whole server, the Ansible converter, or the schema of every kind.
    onResolve(
      { filter: /\/(standalone\/controller|run-standalone|run-playbook|shipped-packs|explain)\.[jt]s$/ },
      ({ path, resolveDir }) => ({
        path: join(resolveDir, path),
        external: true,
      }),
    );
  },
});

/** Modules find files and packages relative to their own path, so each keeps its own `import.meta`. */
const preserveImportMeta: Plugin = {
  name: 'preserve-import-meta',
  setup({ onLoad }) {
    onLoad({ filter: /\.[jt]s$/ }, async ({ path }) => {
      const text = await readFile(path, 'utf8');
      if (!text.includes('import.meta')) return undefined;
      const meta = { url: pathToFileURL(path).href, filename: path, dirname: dirname(path) };
      const { code } = await transform(text, { loader: 'ts', define: { 'import.meta': JSON.stringify(meta) } });
      return { contents: code, loader: 'js' };
    });
  },
};
