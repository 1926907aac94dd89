import { lstatSync, readFileSync, statSync } from 'node:fs';
import type { Details, Json } from '@rolecall/protocol';
import { decodeSavedText } from '@rolecall/protocol/saved-text';
import { group, ROOM } from './group.ts';
import { at, type DetailSource, listIfAny, readTextIfAny } from './source.ts';
import { refuseForeign, resolveTrusted } from './trusted-path.ts';
import { type Schema, unfit } from './unfit.ts';
import { valuesIn } from './values-in.ts';

const FOLDER = '/etc/rolecall/facts.d';
/** /etc/rolecall is root's alone, and programs are run as somebody else: they find the folder here. */
const SHOWN = '/tmp/facts.d';

const MAX_FILES = 64;
const MAX_FILE_BYTES = 64 * 1024;
const ENDS_WITHIN_MS = 10_000;

/** What the owners of a host say of it, each file under its name. Programs can neither write nor read what is root's alone. */
export async function readLocal(source: DetailSource): Promise<NonNullable<Details['local']>> {
  const names = withoutBackups(listIfAny(source, FOLDER).filter((name) => !/^(\.|#.*#$)/.test(name)));
  if (names.length === 0) return {};
  refuseForeign(statSync(at(source, FOLDER)), FOLDER);
  if (names.some((name) => name.startsWith('__proto__'))) throw new Error(`no fact can be named __proto__: ${FOLDER}`);
  if (names.length > MAX_FILES) throw new Error(`${FOLDER} holds more than ${MAX_FILES} files`);
  const facts = new Map<string, Json>();
  let room = ROOM.local;
  for (const name of names) {
    const key = keyOf(name);
    const said: Json = facts.has(key)
      ? { unknown: `several files are named ${key}` }
      : await group(async () => fitting(source, key, await factsIn(source, name)));
    const size = Buffer.byteLength(JSON.stringify(said));
    facts.set(
      key,
      size > room ? { unknown: `no room is left for it: all files together have ${ROOM.local / 1024} KiB` } : said,
    );
    room -= size > room ? 0 : size;
  }
  return Object.fromEntries(facts);
}

/** The copies that editors, people and package managers leave next to a file. */
const BACKUP = /(~|\.(bak|backup|old|orig|save|tmp|swp|dpkg-\w+|ucf-\w+)([.-]?[\d-]+)?|\.\w+\.\d[\d-]*)$/i;

const keyOf = (name: string): string => name.replace(/(\..*|~)$/s, '');

function withoutBackups(names: readonly string[]): readonly string[] {
  const originals = new Set(names.filter((name) => !BACKUP.test(name)).map(keyOf));
  return names.filter((name) => !BACKUP.test(name) || !originals.has(keyOf(name)));
}

async function factsIn(source: DetailSource, name: string): Promise<Json> {
  const path = `${FOLDER}/${name}`;
  const target = lstatSync(at(source, path)).isSymbolicLink() ? resolveTrusted(source, path) : path;
  const stats = lstatSync(at(source, target));
  if (!stats.isFile()) throw new Error(`${path} is no file`);
  refuseForeign(stats, path);
  if ((stats.mode & 0o111) !== 0) return valuesIn(await printedBy(source, name, target), path);
  if (stats.size > MAX_FILE_BYTES) throw new Error(`${path} is larger than ${MAX_FILE_BYTES / 1024} KiB`);
  return valuesIn(decodeSavedText(readFileSync(at(source, target)), path), path);
}

/** As the site says that it looks, where it does. */
function fitting(source: DetailSource, key: string, value: Json): Json {
  const path = `${FOLDER}/.${key}.schema.json`;
  const text = readTextIfAny(source, path);
  if (text === undefined) return value;
  refuseForeign(lstatSync(at(source, path)), path);
  const problem = unfit(value, JSON.parse(text) as Schema, key);
  if (problem !== undefined) throw new Error(`${FOLDER}/${key} says something else than its schema: ${problem}`);
  return value;
}

async function printedBy({ ask }: DetailSource, name: string, target: string): Promise<string> {
  const answer = await ask(['env', target.replace(`${FOLDER}/`, `${SHOWN}/`)], ENDS_WITHIN_MS, [
    `BindReadOnlyPaths=${FOLDER}:${SHOWN}`,
  ]);
  if (answer.is !== 'value') throw new Error(`${FOLDER}/${name}: ${answer.reason}`);
  const { exitCode, stdout, stderr, cut } = answer.value as Readonly<Record<string, unknown>>;
  if (exitCode !== 0) {
    const last = String(stderr).trim().split('\n').at(-1);
    throw new Error(`${FOLDER}/${name} ended with ${exitCode}${last === '' ? '' : `: ${last}`}`);
  }
  if (cut === true) throw new Error(`${FOLDER}/${name} printed too much`);
  // The output arrives decoded, with a replacement character for each byte that was not UTF-8.
  if (String(stdout).includes('\uFFFD')) throw new Error(`${FOLDER}/${name} printed text that is not UTF-8`);
  return decodeSavedText(Buffer.from(String(stdout)), `the output of ${FOLDER}/${name}`);
}
