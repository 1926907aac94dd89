import { existsSync, readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { basename, dirname, join } from 'node:path';
import type { BundledProvider } from '@rolecall/agent/pack';
import { MAX_PACK_BYTES } from '@rolecall/protocol/limits';
import type { Metafile, Plugin } from 'esbuild';
import { hashOf } from './hash.ts';
import type { LocalFile } from './local-files.ts';

/**
 * Built-in modules without side effects. A provider must do everything else through its `host`, so that reads never
 * change anything.
 */
const ALLOWED = /^(?:node:)?(?:assert|buffer|crypto|path|path\/posix|string_decoder|timers\/promises|url|util|zlib)$/;
/** These would cost each agent more to load than the pack's own code. */
const FORBIDDEN = /\/node_modules\/(zod|pino)\//;

/**
 * Bundles the provider that a kind references with `provider: new URL('./provider.ts', import.meta.url)` into one
 * module. The output does not depend on where the sources are installed. Throws an `Error` or esbuild's `BuildFailure`
 * if the provider is invalid.
 */
export async function bundleProvider(path: string, plugins: Plugin[]): Promise<LocalFile> {
  const { build } = await import('esbuild');
  const manifest = manifestOf(path);
  const result = await build({
    stdin: { contents: `export { provider } from './${basename(path)}';`, resolveDir: dirname(path), loader: 'js' },
    absWorkingDir: manifest.folder,
    bundle: true,
    write: false,
    metafile: true,
    format: 'cjs',
    platform: 'node',
    target: 'node24',
    charset: 'utf8',
    tsconfigRaw: '{}',
    logLevel: 'silent',
    legalComments: 'none',
    plugins: [...plugins, onlyPure],
  });
  const inputs = Object.keys(result.metafile.inputs).filter((input) => input !== '<stdin>');
  refuseHeavy(result.metafile);
  const provider: BundledProvider = {
    package: manifest.name,
    version: manifest.version,
    code: await fitted(withoutPathComments(result.outputFiles[0]?.text ?? '', inputs), manifest),
  };
  const content = Buffer.from(JSON.stringify(provider));
  const name = `kinds/${hashOf(content).slice(0, 32)}/provider.json`;
  return { path, name, content, inputs: [...inputs.map((input) => join(manifest.folder, input)), ...manifest.files] };
}

/** Removes whitespace from our own large packs, so that they fit. Others stay readable, and keep their trusted hash. */
async function fitted(code: string, { name }: Manifest): Promise<string> {
  if (!name.startsWith('@rolecall/') || code.length < MAX_PACK_BYTES * 0.75) return code;
  const { transform } = await import('esbuild');
  return (await transform(code, { minifyWhitespace: true, lineLimit: 120, charset: 'utf8' })).code;
}

/** Removes esbuild's path comments, which differ between installations. */
function withoutPathComments(code: string, inputs: readonly string[]): string {
  const comments = new Set([...inputs, '<stdin>'].map((input) => `// ${input}`));
  return code
    .split('\n')
    .filter((line) => !comments.has(line))
    .join('\n');
}

const onlyPure: Plugin = {
  name: 'only-pure',
  setup(build) {
    build.onResolve({ filter: /^[a-z]/ }, ({ path }) => {
      if (!isBuiltin(path)) return undefined;
      if (ALLOWED.test(path)) return { path, external: true };
      const text = `a provider cannot import ${path}: use its \`host\` argument to read and change the host`;
      return { errors: [{ text }] };
    });
  },
};

function refuseHeavy({ inputs }: Metafile): void {
  const heavy = Object.entries(inputs).flatMap(([file, { imports }]) =>
    imports.filter(({ path }) => FORBIDDEN.test(`/${path}`)).map(({ path }) => ({ file, path })),
  );
  const [first] = heavy.filter(({ file }) => !FORBIDDEN.test(`/${file}`));
  if (first === undefined) return;
  throw new Error(
    `${first.file} imports ${FORBIDDEN.exec(`/${first.path}`)?.[1]}, which is not available on agents: ` +
      'import only types from modules that define schemas',
  );
}

interface Manifest {
  readonly folder: string;
  readonly name: string;
  readonly version: string;
  readonly files: readonly string[];
}

/** Returns the package that contains a module. The name is empty if there is none, as for a site's own directory. */
function manifestOf(path: string): Manifest {
  for (let dir = dirname(path); dir !== dirname(dir); dir = dirname(dir)) {
    const file = join(dir, 'package.json');
    if (!existsSync(file)) continue;
    const { name = '', version = '' } = JSON.parse(readFileSync(file, 'utf8')) as { name?: string; version?: string };
    return { folder: dir, name, version, files: [file] };
  }
  return { folder: dirname(path), name: '', version: '', files: [] };
}
