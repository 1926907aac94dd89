import { readdirSync, readFileSync } from 'node:fs';
import { compileWhenHot, USES_BEFORE_COMPILING } from '@rolecall/protocol/compile-when-hot';
import { ResourceError } from './contract/error.ts';
import { FakeHost, type Given } from './fake-host.ts';
import { modeText } from './host/paths.ts';
import { type KnownKind, kinds } from './kinds.ts';
import { providers } from './providers.ts';
import { type Converged, converge } from './testing/converge.ts';

interface ExpectedFile {
  readonly content?: string | readonly string[];
  readonly owner?: string;
  readonly mode?: string;
  readonly target?: string;
}

interface Case {
  readonly given: Given;
  readonly params: object | readonly object[];
  readonly expected: {
    /** Properties that differ initially. */
    readonly differs?: readonly string[];
    readonly writes?: readonly string[];
    readonly commands?: readonly string[];
    /** Expected properties of the first command. */
    readonly command?: object;
    readonly files?: Readonly<Record<string, ExpectedFile | null>>;
    readonly error?: {
      readonly code: string;
      readonly message: string;
      readonly hint?: string;
      readonly lastLines?: readonly string[];
    };
    readonly unknown?: string;
    readonly notAsWanted?: readonly string[];
    /** Commands that run again on a second apply, because their success can't be verified. */
    readonly again?: readonly string[];
  };
}

const casesDir = (kind: string) => new URL(`${kind}/cases/`, import.meta.url);
const readCase = (kind: string, name: string) =>
  JSON.parse(readFileSync(new URL(name, casesDir(kind)), 'utf8')) as Case;

const cases = (Object.keys(kinds) as KnownKind[]).flatMap((kind) =>
  readdirSync(casesDir(kind)).map((name) => [kind, name.replace('.json', ''), readCase(kind, name)] as const),
);

async function checkFiles(host: FakeHost, files: NonNullable<Case['expected']['files']>) {
  for (const [path, expected] of Object.entries(files)) {
    const entry = await host.stat(path);
    if (expected === null || entry === undefined) {
      expect({ path, there: entry !== undefined }).toEqual({ path, there: expected !== null });
      continue;
    }
    const { content, ...attributes } = expected;
    expect({ ...entry, mode: modeText(entry.mode) }).toMatchObject(attributes);
    if (content === undefined) continue;
    const text = typeof content === 'string' ? content : content.map((line) => `${line}\n`).join('');
    expect(new TextDecoder().decode(await host.readFile(path))).toBe(text);
  }
}

function outcomeOf({ error, unknown, notAsWanted, differs }: Case['expected']): object {
  if (error !== undefined) return { is: 'error', ...error, message: expect.stringContaining(error.message) };
  if (unknown !== undefined) return { is: 'unknown', reason: expect.stringContaining(unknown) };
  if (notAsWanted !== undefined) return { is: 'not-as-wanted', differing: notAsWanted };
  return { is: 'settled', ...(differs === undefined ? {} : { differing: differs }) };
}

async function attempt(work: () => Promise<Converged>): Promise<object> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof ResourceError)) throw error;
    const { code, message, command, lastLines, hint } = error;
    return { is: 'error', code, message, command, lastLines, hint };
  }
}

/** A trailing `…` matches any remainder, so that cases don't have to repeat whole scripts. */
const commandMatcher = (command: string): unknown =>
  command.endsWith('…') ? expect.stringContaining(command.slice(0, -1)) : command;

test.each(cases)('%s: %s', async (kind, _name, { given, params, expected }) => {
  const resources = [params].flat().map((raw) => kinds[kind].params.parse(raw));
  const host = new FakeHost(given);
  const run = () => attempt(() => converge(providers[kind], host, resources));

  expect(await run()).toMatchObject(outcomeOf(expected));
  expect(host.writes).toEqual(expected.writes ?? []);
  expect(host.commands.map(({ argv }) => argv.join(' '))).toEqual((expected.commands ?? []).map(commandMatcher));
  if (expected.command !== undefined) expect(host.commands[0]).toMatchObject(expected.command);
  await checkFiles(host, expected.files ?? {});

  if (expected.error !== undefined || expected.notAsWanted !== undefined) return;
  host.forget();
  await run();
  expect(host.writes).toEqual([]);
  expect(host.commands.map(({ argv }) => argv.join(' '))).toEqual(expected.again ?? []);
});

test('a compiled schema gives the same parameters and errors as its original', () => {
  for (const [kind, , { params }] of cases) {
    const schema = kinds[kind].params;
    for (let uses = 0; uses < USES_BEFORE_COMPILING; uses++) compileWhenHot(schema);
    for (const valid of [params].flat()) {
      const damaged = Object.keys(valid).flatMap((key) =>
        [undefined, '', -1].map((value) => ({ ...valid, [key]: value })),
      );
      for (const input of [valid, { ...valid, misspelt: 1 }, ...damaged]) {
        const [fast, slow] = [compileWhenHot(schema).safeParse(input), schema.safeParse(input)];
        expect(JSON.stringify(fast.data ?? fast.error?.issues)).toBe(JSON.stringify(slow.data ?? slow.error?.issues));
      }
    }
  }
  expect(compileWhenHot(kinds.file.params)).not.toBe(kinds.file.params);
});
