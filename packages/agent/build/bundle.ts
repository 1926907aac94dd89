import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Sha256 } from '@rolecall/protocol';
import { type BuildFailure, type BuildResult, build, type Metafile } from 'esbuild';
import { AgentError } from '../src/error.ts';
import { type Artifact, cacheArtifact, findCachedArtifact, fingerprintFile, writeAtomically } from './artifact.ts';
import { licencesOf } from './licences.ts';
import { modulePath } from './module-path.ts';
import { packagesIn } from './packages-in.ts';
import { ptyPlugin } from './pty-plugin.ts';
import { scriptHeaders } from './script-headers.ts';
import {
  shortNames,
  withoutRepeatedDirectives,
  withShortImports,
  withShortInitializers,
  withShortLabels,
} from './short-names.ts';
import { wsClient } from './ws-client.ts';

/** These would add 13 MB and 95 ms to every agent. It uses generated validators and plain log lines instead. */
const FORBIDDEN_PACKAGES = ['zod', 'pino'];

const MANIFEST = fileURLToPath(new URL('../package.json', import.meta.url));
/** The repository root. */
const ROOT = fileURLToPath(new URL('../../..', import.meta.url));
const YAML_MODULES = fileURLToPath(new URL('browser/dist/index.js', import.meta.resolve('yaml/package.json')));
/**
 * The runner's code is embedded in the bundle as text. The modules it imports are bundled anyway, for the `step`
 * command.
 */
const RUNNER = modulePath('../src/host/runner/main');
const RECIPE = fileURLToPath(import.meta.url);

export interface Bundle {
  readonly path: string;
  readonly sha256: Sha256;
  readonly size: number;
}

/** Bundles the agent into one file, or returns the cached bundle if no source has changed. */
export async function buildBundle(cache: string, entry: string): Promise<Bundle> {
  const key = `bundle ${resolve(entry)}`;
  const artifact = (await findCachedArtifact(cache, key)) ?? (await makeBundle(cache, key, resolve(entry)));
  return { path: join(cache, artifact.name), sha256: artifact.sha256, size: artifact.size };
}

async function makeBundle(cache: string, key: string, entry: string): Promise<Artifact> {
  const { code, sources } = await bundleCode(entry);
  const sha256 = createHash('sha256').update(code).digest('hex') as Sha256;
  const artifact: Artifact = {
    name: `agent-${sha256.slice(0, 12)}.cjs`,
    sha256,
    size: code.length,
    inputs: await Promise.all([...sources, RUNNER, MANIFEST, RECIPE].map(fingerprintFile)),
  };
  await writeAtomically(join(cache, artifact.name), code);
  await cacheArtifact(cache, key, artifact);
  return artifact;
}

/** Returns the bundle's code and the absolute paths of its sources. */
export async function bundleCode(
  entry: string,
): Promise<{ readonly code: Buffer; readonly sources: readonly string[] }> {
  const { version }: { readonly version: string } = JSON.parse(await readFile(MANIFEST, 'utf8'));
  const runner = await runEsbuild(RUNNER, {});
  const result = await runEsbuild(entry, {
    'process.env.ROLECALL_AGENT_VERSION': JSON.stringify(version),
    'process.env.ROLECALL_RUNNER_TEXT': JSON.stringify(runner.outputFiles[0]?.text ?? ''),
  });
  rejectForbiddenPackages(result.metafile);
  const sources = Object.keys(result.metafile.inputs)
    .map((path) => resolve(ROOT, path))
    .sort();
  const shorteners = [withShortLabels, withoutRepeatedDirectives, withShortImports, withShortInitializers];
  const text = shorteners.reduce((code, shorten) => shorten(code), result.outputFiles[0]?.text ?? '');
  return { code: Buffer.from(text + (await licencesOf(sources))), sources };
}

async function runEsbuild(
  entry: string,
  define: Readonly<Record<string, string>>,
): Promise<BuildResult<{ metafile: true; write: false }>> {
  try {
    return await build({
      entryPoints: [entry],
      bundle: true,
      platform: 'node',
      target: 'node24',
      format: 'cjs',
      // Strip comments and whitespace, but keep identifiers so that stack traces stay readable.
      minifyWhitespace: true,
      minifySyntax: true,
      // Source paths in the output are relative to this, which keeps the build reproducible.
      absWorkingDir: ROOT,
      legalComments: 'none',
      metafile: true,
      write: false,
      logLevel: 'silent',
      plugins: [ptyPlugin, scriptHeaders, shortNames, wsClient],
      // Use the ES module build, which can be tree-shaken. This saves 33 KB.
      alias: { yaml: YAML_MODULES },
      define: {
        ...define,
        'process.env.WS_NO_BUFFER_UTIL': '"1"',
        'process.env.WS_NO_UTF_8_VALIDATE': '"1"',
        // Eliminates library code for other platforms.
        'process.platform': '"linux"',
        'import.meta.url': 'bundleUrl',
        'import.meta.dirname': '__dirname',
      },
      banner: { js: "'use strict';\nconst bundleUrl = require('node:url').pathToFileURL(__filename).href;" },
    });
  } catch (cause) {
    throw new AgentError('agent-build', `Failed to bundle the agent: ${firstError(cause)}`, { cause });
  }
}

/** Formats esbuild's first error with its location. Other exceptions are stringified. */
function firstError(cause: unknown): string {
  const [error] = (cause as Partial<BuildFailure>).errors ?? [];
  if (error === undefined) return String(cause);
  const { location, text } = error;
  return location === null ? text : `${location.file}:${location.line}:${location.column + 1}: ${text}`;
}

function rejectForbiddenPackages(metafile: Metafile): void {
  const forbidden = packagesIn(Object.keys(metafile.inputs).map((path) => resolve(ROOT, path))).find((name) =>
    FORBIDDEN_PACKAGES.includes(name),
  );
  if (forbidden === undefined) return;
  const importer = Object.entries(metafile.inputs).find(
    ([path, input]) =>
      !path.includes(`node_modules/${forbidden}/`) &&
      input.imports.some((imported) => imported.path.includes(`node_modules/${forbidden}/`)),
  );
  throw new AgentError(
    'agent-build',
    `The agent bundle must not include ${forbidden}, but ${importer?.[0] ?? 'something'} imports it`,
    {
      hint: 'Use type-only imports from modules that define schemas.',
    },
  );
}
