import { readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { programEntry } from '@rolecall/protocol/host-programs';
import type { Plugin } from 'esbuild';
import { checkConfined } from './confine.ts';
import { hashOf } from './hash.ts';
import type { LocalFile } from './local-files.ts';

const entryModule = (path: string): string => `import { runProgram } from '@rolecall/roles/program';
import program from ${JSON.stringify(`./${basename(path)}`)};
runProgram(program);
`;

const noAddons: Plugin = {
  name: 'no-addons',
  setup: (build) =>
    build.onLoad({ filter: /\.node$|\/node_modules\/(bindings|node-gyp-build)\// }, () => ({
      errors: [{ text: 'a host program cannot load a native addon: use a library that is written in JavaScript' }],
    })),
};

/**
 * Bundles a host program and its libraries into one readable file. Its checksum is the program's version, so it must
 * not depend on where the sources are installed.
 * @throws esbuild's `BuildFailure`
 */
export async function bundleHostProgram(path: string, plugins: Plugin[]): Promise<LocalFile> {
  const { build } = await import('esbuild');
  const directory = dirname(path);
  const { metafile, outputFiles } = await build({
    stdin: { contents: entryModule(path), resolveDir: directory, loader: 'js' },
    absWorkingDir: directory,
    bundle: true,
    write: false,
    metafile: true,
    format: 'cjs',
    platform: 'node',
    target: 'node24',
    charset: 'utf8',
    tsconfigRaw: '{}',
    logLevel: 'silent',
    logOverride: { 'empty-import-meta': 'error' },
    legalComments: 'none',
    plugins: [...plugins, noAddons, optionalImports],
  });
  const names = Object.keys(metafile.inputs).filter((name) => name !== '<stdin>');
  const inputs = names.map((name) => resolve(directory, name));
  const content = Buffer.from(withPortablePaths(outputFiles[0]?.text ?? '', names) + licenses(inputs));
  return { path, name: programEntry(hashOf(content)), content, inputs };
}

/** The package `debug` loads this one if it happens to be installed, which would change the checksum. */
const optionalImports: Plugin = {
  name: 'optional-imports',
  setup: (build) =>
    build.onResolve({ filter: /^supports-color$/ }, ({ importer }) =>
      importer.includes('/node_modules/debug/') ? { external: true } : undefined,
    ),
};

/** esbuild writes each module's path into a comment, and into the name of its wrapper function. */
function withPortablePaths(code: string, names: readonly string[]): string {
  const known = new Set(names);
  return code.replace(/(?<=^\/\/ ).+$|(?<=^ {2}(?:async )?")[^"\n]+(?="\()/gm, (name) =>
    known.has(name) ? basename(name) : name,
  );
}

/** Returns a comment with the version and license of each bundled library. */
function licenses(inputs: readonly string[]): string {
  const roots = new Set(inputs.flatMap((input) => /^.*\/node_modules\/(@[^/]+\/)?[^/]+(?=\/)/.exec(input)?.[0] ?? []));
  const notices = [...roots].filter((root) => !/\/@rolecall\/[^/]+$/.test(root)).map(noticeOf);
  return notices.length === 0
    ? ''
    : `/* Bundled libraries\n\n${notices.sort().join('\n\n').replaceAll('*/', '* /')}\n*/\n`;
}

function noticeOf(root: string): string {
  const read = (name: string): string => {
    checkConfined(join(root, name));
    return readFileSync(join(root, name), 'utf8').trim();
  };
  const files = readdirSync(root, { withFileTypes: true }).flatMap((entry) => (entry.isFile() ? entry.name : []));
  const manifest = files.includes('package.json') ? read('package.json') : '{}';
  const { name = basename(root), version = '' } = JSON.parse(manifest) as { name?: string; version?: string };
  const texts = files.filter((file) => /^(licen[cs]e|notice|copying)/i.test(file)).sort();
  return [`${name} ${version}`, ...texts.map(read)].join('\n\n');
}
