import { basename, dirname, join, relative, resolve } from 'node:path';
import type { Finding } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { SourceWarning } from '@rolecall/protocol/source-warning';
import type { GivenParameters } from '@rolecall/roles/evaluator';
import type { BuildFailure, ImportKind, Message, Plugin, ResolveResult } from 'esbuild';
import type { Archive } from './archive.ts';
import { confineImports } from './confine.ts';
import { readsEnvironment } from './empty-environment.ts';
import { encodeArchive } from './encode-archive.ts';
import { bundleHostProgram } from './host-program.ts';
import { BUNDLED_PACKAGES, ownFolder } from './installation.ts';
import { withInstalledPaths } from './installed-paths.ts';
import { archivedLibrary, LIBRARY, type Library, ownLibrary } from './library.ts';
import { type Found, type LocalFile, localFiles } from './local-files.ts';
import { LOCK_MODULE, lockModule, lockPath, readLock } from './lock.ts';
import { octalModes } from './octal-modes.ts';
import { PARAMETERS_FILE, withParameters } from './parameters.ts';
import { bundleProvider } from './provider.ts';
import { limitImports, SiteSize } from './size-limits.ts';

const ENTRY = 'site.mjs';
/** Name of the virtual entry module that imports the site. */
const VIRTUAL_ENTRY = 'rolecall-entry.js';

export type Built =
  | {
      readonly ok: true;
      readonly archive: Uint8Array;
      readonly inputs: readonly string[];
      readonly hints: readonly SourceWarning[];
    }
  | { readonly ok: false; readonly findings: readonly Finding[] };

/**
 * Builds a site's archive: its modules bundled into one file, the files they reference, and the given parameters. Paths
 * in the archive are relative to `from`.
 */
export async function buildSite(
  path: string,
  from: string,
  given: GivenParameters | null,
  withoutLock = false,
): Promise<Built> {
  const { build } = await import('esbuild');
  const found: Found = { files: new Map(), folders: new Set(), size: new SiteSize() };
  const library = await ownLibrary();
  try {
    const result = await build({
      stdin: {
        contents: entryModule(path, given),
        resolveDir: dirname(path),
        sourcefile: VIRTUAL_ENTRY,
        loader: 'js',
      },
      absWorkingDir: from,
      outfile: join(from, ENTRY),
      bundle: true,
      write: false,
      metafile: true,
      format: 'esm',
      platform: 'node',
      target: 'node26',
      sourcemap: 'external',
      sourcesContent: false,
      charset: 'utf8',
      tsconfigRaw: '{}',
      logLevel: 'silent',
      legalComments: 'none',
      plugins: [
        externalParameters,
        lockModule(withoutLock || given === null ? undefined : await readLock(path)),
        fromOwnInstallation(library),
        limitImports(found.size),
        octalModes,
        localFiles(found, { provider: providerAt, program: (program) => programAt(program, found.size) }),
      ],
    });
    const output = (end: string) => result.outputFiles.find((file) => file.path.endsWith(end))?.text ?? '';
    const modules = Object.keys(result.metafile.inputs).map((input) => resolve(from, input));
    const code: Archive = {
      schema: 'rolecall/bundle/1',
      entry: ENTRY,
      files: { ...archivedLibrary(library), ...archived(output(ENTRY), [...found.files.values()]) },
      map: withInstalledPaths(output(`${ENTRY}.map`), from),
      site: relative(from, path),
      keeps: hasFirstEvaluator(modules) ? undefined : true,
    };
    const archive = encodeArchive(withParameters(code, given ?? {}));

    const referenced = [...found.files.values()].flatMap((file) => [file.path, ...file.inputs]);
    // The SDK's helpers for host programs may read the environment, but a site's bundle omits them.
    const written = Object.values(result.metafile.outputs)
      .flatMap((file) => Object.entries(file.inputs))
      .filter(([input, { bytesInOutput }]) => bytesInOutput > 0 && basename(input) !== VIRTUAL_ENTRY)
      .map(([input]) => resolve(from, input));
    const inputs = [...modules, ...referenced, ...found.folders, ...library.inputs, lockPath(path)];
    return { ok: true, archive, inputs, hints: [...readsEnvironment(written, from), ...omissionsIn(found)] };
  } catch (failure) {
    if (failure instanceof ControllerError && failure.code === 'bad_lock')
      return { ok: false, findings: [{ code: failure.code, message: failure.message, at: null }] };
    if (!isBuildFailure(failure)) throw failure;
    return { ok: false, findings: failure.errors.map((message) => findingOf(message, path, from)) };
  }
}

const omissionsIn = ({ files }: Found): readonly SourceWarning[] =>
  [...files.values()].flatMap(({ omissions = [] }) =>
    omissions.map((message) => ({ code: 'omitted', message, at: null })),
  );

/** A site can bring its own copy of the SDK. The first release's evaluator has no module that caches shared input. */
function hasFirstEvaluator(modules: readonly string[]): boolean {
  const names = modules.map((path) => /\/roles\/src\/evaluator\/([\w-]+)\.[jt]s$/.exec(path)?.[1]);
  return names.includes('main') && !names.includes('kept') && !names.includes('shared-parts');
}

/** The first import disables the clock and randomness before any site code runs. */
const entryModule = (path: string, given: GivenParameters | null): string => `import '@rolecall/roles/sealed';
import '${LOCK_MODULE}';
import { serve } from '@rolecall/roles/evaluator';
import parameters from 'rolecall:parameters';
import site from ${JSON.stringify(`./${basename(path)}`)};
if (typeof site?.input?.use !== 'function') {
  throw new TypeError('the default export is not a site: use \`export default defineSite({ … })\`');
}
serve(${given === null ? WITHOUT_USES : 'site'}, parameters);
`;

const externalParameters: Plugin = {
  name: 'external-parameters',
  setup: (build) =>
    build.onResolve({ filter: /^rolecall:parameters$/ }, () => ({ path: `./${PARAMETERS_FILE}`, external: true })),
};

const WITHOUT_USES =
  '{ ...site, input: { ...site.input, parameters: undefined, backups: undefined, use: () => undefined } }';

function archived(code: string, files: readonly LocalFile[]): Record<string, string> {
  const base64 = (content: string | Uint8Array) => Buffer.from(content).toString('base64');
  return Object.fromEntries([[ENTRY, base64(code)], ...files.map(({ name, content }) => [name, base64(content)])]);
}

/** Packs and host programs are self-contained, so they do not use the shared library. */
const NO_LIBRARY: Library = { byModule: {}, files: [], inputs: [] };
export const providerAt = (path: string) => bundleProvider(path, [confineImports, fromOwnInstallation(NO_LIBRARY)]);
const programAt = (path: string, size: SiteSize) =>
  bundleHostProgram(path, [limitImports(size), fromOwnInstallation(NO_LIBRARY)]);

/**
 * Resolves our packages from the CLI's installation if the site does not have its own copy. Modules in the shared
 * library are marked external, so that the bundle contains only the site's own code.
 */
const fromOwnInstallation = ({ byModule }: Library): Plugin => ({
  name: 'from-own-installation',
  setup(build) {
    // Each call of `build.resolve` reads the directories and package.json files again.
    const results = new Map<string, Promise<ResolveResult>>();
    const resolveOnce = (path: string, kind: ImportKind, resolveDir: string): Promise<ResolveResult> => {
      const key = JSON.stringify([path, kind, resolveDir]);
      const result = results.get(key) ?? build.resolve(path, { resolveDir, kind, pluginData: 'tried' });
      results.set(key, result);
      return result;
    };
    build.onResolve({ filter: BUNDLED_PACKAGES }, async ({ path, resolveDir, kind, pluginData }) => {
      if (pluginData === 'tried') return undefined;
      const local = await resolveOnce(path, kind, resolveDir);
      const found = local.errors.length === 0 ? local : await resolveOnce(path, kind, ownFolder);
      if (found.errors.length > 0) return undefined;
      const file = byModule[found.path];
      return file === undefined ? found : { path: `./${LIBRARY}/${file}`, external: true };
    });
  },
});

function findingOf({ text, location }: Message, path: string, from: string): Finding {
  const site = { file: relative(from, path), line: 1, column: 1 };
  if (location === null || location.file.includes(VIRTUAL_ENTRY)) {
    if (/No matching export .* "default"/.test(text)) {
      return { code: 'no_site', message: 'missing default export: add `export default defineSite({ … })`', at: site };
    }
    const unread = /^Could not (resolve|read)/.test(text) ? `cannot read ${site.file}` : text;
    return { code: 'bad_site', message: unread, at: location === null ? null : site };
  }
  const { file, line, column } = location;
  return {
    code: 'bad_module',
    message: text,
    at: { file: relative(from, resolve(from, file)), line, column: column + 1 },
  };
}

const isBuildFailure = (failure: unknown): failure is BuildFailure =>
  failure instanceof Error && Array.isArray((failure as Partial<BuildFailure>).errors);
