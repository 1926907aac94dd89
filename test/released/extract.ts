// Prints the public interface of a source tree whose dependencies are installed:
//   node test/released/extract.ts DIRECTORY
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { API } from 'typescript/sync';
import { commandLineEntries } from './command-line.ts';
import { type Entry, formatListing } from './listing.ts';
import { apiEntries, documentEntries, routeEntries, sdkEntries } from './typed-entries.ts';

/** The packages that sites, roles and their tests import. The others only serve these. */
const PUBLIC_PACKAGES = ['packages/{roles,ansible,controller}/package.json', 'roles/*/package.json'];
/** Entry points that only the controller, the CLI and the evaluator import. */
const INTERNAL_ENTRY_POINT = /^@rolecall\/(roles\/(evaluator|sealed)|ansible\/convert|controller\/.*)$/;

const root = resolve(process.argv[2] ?? '.');
const find = (patterns: string | readonly string[]): readonly string[] =>
  globSync(patterns, { cwd: root }).map((file) => join(root, file));
const read = (file: string): string => readFileSync(file, 'utf8');

const sources = new Map(
  find('{packages,roles}/*/src/**/*.ts')
    .filter((file) => !/\.test\.ts$|\/(testing|generated)\//.test(file.slice(root.length)))
    .map((file) => [file, read(file)]),
);
const filesWith = (pattern: RegExp): readonly string[] =>
  [...sources].filter(([, text]) => pattern.test(text)).map(([file]) => file);

function publicEntryPoints(): ReadonlyMap<string, string> {
  const all = find(PUBLIC_PACKAGES).flatMap((manifest) => {
    const { name, exports } = JSON.parse(read(manifest)) as { name: string; exports: Record<string, string> };
    return Object.entries(exports).map(([path, file]) => [join(name, path), join(dirname(manifest), file)] as const);
  });
  return new Map(all.filter(([specifier]) => !INTERNAL_ENTRY_POINT.test(specifier)));
}

const API_TYPES = `import type { api } from '${join(root, 'packages/protocol/src/index.ts')}';
type Methods = typeof api;
export type Calls = {
  [Name in keyof Methods]: { input: Methods[Name]['input']['_zod']['input']; output: Methods[Name]['output']['_zod']['output'] };
};`;

function typedEntries(scratch: string): readonly Entry[] {
  const entryPoints = publicEntryPoints();
  const documents = filesWith(/schema: 'rolecall\//).filter((file) => file.slice(root.length).includes('/cli/'));
  const routeTables = filesWith(/^\s*enroll: \{ POST/m);
  const [config, apiTypes] = [join(scratch, 'tsconfig.json'), join(scratch, 'api.mts')];
  const compilerOptions = { composite: false, types: ['node'], typeRoots: [join(root, 'node_modules/@types')] };
  const files = [...entryPoints.values(), ...documents, ...routeTables, apiTypes];
  writeFileSync(apiTypes, API_TYPES);
  writeFileSync(config, JSON.stringify({ extends: join(root, 'tsconfig.base.json'), compilerOptions, files }));
  const typescript = new API({ cwd: root });
  try {
    const project = typescript.createSnapshot({ openProjects: [config] }).getConfiguredProject(config);
    if (project === undefined) throw new Error(`TypeScript did not load ${config}.`);
    return [
      ...sdkEntries(project, entryPoints),
      ...apiEntries(project, apiTypes),
      ...documentEntries(project, documents),
      ...routeTables.flatMap((file) => routeEntries(project, file)),
    ];
  } finally {
    typescript.close();
  }
}

/** Websockets bypass the route table. */
const websocketEntries = (): readonly Entry[] =>
  [...sources.values()]
    .flatMap((text) => [...text.matchAll(/\.url [!=]== '(\/\w+)'/g)])
    .map(([, path]) => [`route ${path}`, 'websocket']);

/** Errors and warnings share one list, because a code may become one or the other. */
async function codeEntries(): Promise<readonly Entry[]> {
  const { ERRORS } = await import(join(root, 'packages/protocol/src/codes/errors.ts'));
  const { WARNINGS } = await import(join(root, 'packages/protocol/src/codes/warnings.ts'));
  return Object.keys({ ...ERRORS, ...WARNINGS }).map((code) => [`code ${code[0]}*`, code]);
}

const scratch = mkdtempSync(join(tmpdir(), 'rolecall-interface-'));
try {
  const entries = [
    ...(await commandLineEntries(root)),
    ...(await codeEntries()),
    ...websocketEntries(),
    ...typedEntries(scratch),
  ];
  process.stdout.write(formatListing(entries));
} finally {
  rmSync(scratch, { recursive: true });
}
