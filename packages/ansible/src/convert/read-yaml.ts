import { readSavedText } from '@rolecall/protocol/saved-text';
import { isAlias, isMap, isScalar, isSeq, LineCounter, type Node, parseDocument, type Scalar } from 'yaml';
import { Float } from '../jinja/values.ts';

/** A text that `ansible-vault` has encrypted. */
export class VaultText {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

/** What is wrong with a file of Ansible's. */
export class UnreadableFile extends Error {
  override readonly name = 'UnreadableFile';
}

/** A file of YAML, as Ansible reads it. */
export interface YamlFile {
  readonly value: unknown;
  /** The line of each item, where the file is a list. */
  readonly lines: readonly number[];
  /** The line of something that was read from the file. */
  lineOf(value: object): number | undefined;
}

/** PyYAML takes `y` for a text, and a number with a point for a float. */
function scalarOf({ value, source = '', tag }: Scalar): unknown {
  if (tag === '!vault' || tag === '!vault-encrypted') return new VaultText(String(value));
  if (typeof value === 'boolean' && /^[yn]$/i.test(source)) return source;
  if (value instanceof Date) return source;
  if (typeof value === 'bigint') return Number(value);
  if (typeof value === 'number' && Number.isInteger(value) && /[.eE]/.test(source) && !/^0x/i.test(source))
    return new Float(value);
  return value;
}

const OPEN_QUOTE = /^(\s*)(?:- +)*[^\s#'"][^'"]*: +(["'])(.*)$/;

/** PyYAML takes a text in quotes also where its next lines begin further left; this indents them, which changes nothing of the text. */
function indented(text: string): string {
  let open: { readonly sign: string; readonly by: string } | undefined;
  const ends = (line: string, sign: string) =>
    new RegExp(sign === '"' ? '(?<!\\\\)(?:\\\\\\\\)*"' : "(?<!')(?:'')*'(?!')").test(line);
  return text
    .split('\n')
    .map((line) => {
      if (open !== undefined) {
        const made = line.trim() === '' ? line : `${open.by}${line}`;
        if (ends(line, open.sign)) open = undefined;
        return made;
      }
      const [, indent = '', sign = '', rest = ''] = OPEN_QUOTE.exec(line) ?? [];
      if (sign !== '' && !ends(rest, sign)) open = { sign, by: `${indent}  ` };
      return line;
    })
    .join('\n');
}

/** @throws UnreadableFile with the file and line */
export function readYaml(text: string, file: string): YamlFile {
  if (text.startsWith('$ANSIBLE_VAULT')) {
    throw new UnreadableFile(`${file} is encrypted: decrypt it with ansible-vault first, or move it to group_vars`);
  }
  const read = (source: string) => {
    const lineCounter = new LineCounter();
    const options = { version: '1.1', lineCounter, merge: true, strict: false, logLevel: 'error' } as const;
    return { document: parseDocument(source, options), lineCounter };
  };
  const asWritten = read(text);
  const { document, lineCounter } = asWritten.document.errors.length === 0 ? asWritten : read(indented(text));
  const [error] = document.errors;
  if (error !== undefined) throw new UnreadableFile(`${file}: ${error.message.split('\n')[0]}`);
  const places = new WeakMap<object, number>();
  const lineAt = (node: Node): number => lineCounter.linePos(node.range?.[0] ?? 0).line;
  const plain = (node: unknown): unknown => {
    if (isAlias(node)) return plain(node.resolve(document));
    if (isScalar(node)) return scalarOf(node);
    if (!isSeq(node) && !isMap(node)) return null;
    const value: object = isSeq(node) ? node.items.map(plain) : {};
    if (isMap(node)) {
      for (const { key, value: item } of node.items) {
        const name = isScalar(key) ? String(key.source ?? key.value) : String(plain(key));
        const made = plain(item);
        if (name === '<<' && typeof made === 'object' && made !== null)
          Object.assign(value, { ...(made as object), ...value });
        else (value as Record<string, unknown>)[name] = made;
      }
    }
    places.set(value, lineAt(node));
    return value;
  };
  const { contents } = document;
  return {
    value: plain(contents),
    lines: isSeq(contents) ? contents.items.map((item) => lineAt(item as Node)) : [],
    lineOf: (value) => places.get(value),
  };
}

const MAX_FILE_BYTES = 64 * 1024 * 1024;

/** Reads a playbook, a variables file or a configuration file. @throws UnreadableFile */
export function readProjectFile(path: string): string {
  try {
    return readSavedText(path, MAX_FILE_BYTES);
  } catch (error) {
    throw new UnreadableFile((error as Error).message);
  }
}
