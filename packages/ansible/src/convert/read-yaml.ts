import { readSavedText } from '@rolecall/protocol/saved-text';
import { isAlias, isMap, isNode, isScalar, isSeq, LineCounter, type Node, parseDocument, type Scalar } from 'yaml';
import { Float, isDict, isList } from '../jinja/values.ts';
import { attachComments, type Comments, commentsOfFiles, readComments } from './comments.ts';

/** A string encrypted with `ansible-vault`. */
export class VaultText {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

/** Thrown when a file of an Ansible project can't be read or parsed. */
export class UnreadableFile extends Error {
  override readonly name = 'UnreadableFile';
}

/** A YAML file, parsed the way Ansible parses it. */
export interface YamlFile {
  readonly value: unknown;
  readonly comments?: Comments;
  /** Set for an encrypted file, whose value is empty until Ansible has decrypted it. */
  readonly isEncrypted?: boolean;
  /** The line number of each item, if the file is a list. */
  readonly lines: readonly number[];
  /** Returns the line number of an object or array from this file, or of one of its keys or indexes. */
  lineOf(value: object, key?: string | number): number | undefined;
}

/** Protects a string from being evaluated as Jinja. */
export const verbatim = (text: string): string => (/\{[{%#]/.test(text) ? `{% raw %}${text}{% endraw %}` : text);

/** Returns true if a value is, or contains, an encrypted string. */
export const hasVault = (value: unknown): boolean =>
  value instanceof VaultText || (isList(value) ? value : isDict(value) ? Object.values(value) : []).some(hasVault);

/** Matches PyYAML, which reads `y` as a string and any number with a decimal point as a float. */
function scalarOf({ value, source = '', tag }: Scalar): unknown {
  if (tag === '!vault' || tag === '!vault-encrypted') return new VaultText(String(value));
  if (tag === '!unsafe') return verbatim(String(value));
  if (typeof value === 'boolean' && /^[yn]$/i.test(source)) return source;
  if (value instanceof Date) return source;
  if (typeof value === 'bigint') return Number(value);
  if (typeof value === 'number' && /^-?[1-9]\d*$/.test(source) && !Number.isSafeInteger(value)) return source;
  if (typeof value === 'number' && Number.isInteger(value) && /[.eE]/.test(source) && !/^0x/i.test(source))
    return new Float(value);
  return value;
}

const OPEN_QUOTE = /^(\s*)(?:- +)*[^\s#'"][^'"]*: +(["'])(.*)$/;

/**
 * Indents the continuation lines of quoted strings, which PyYAML accepts with too little indentation. The string's
 * value doesn't change.
 */
function indentContinuations(text: string): string {
  let open: { readonly sign: string; readonly by: string } | undefined;
  const ends = (line: string, sign: string) =>
    new RegExp(sign === '"' ? '(?<!\\\\)(?:\\\\\\\\)*"' : "(?<!')(?:'')*'(?!')").test(line);
  return text
    .split('\n')
    .map((line) => {
      if (open !== undefined) {
        const converted = line.trim() === '' ? line : `${open.by}${line}`;
        if (ends(line, open.sign)) open = undefined;
        return converted;
      }
      const [, indent = '', sign = '', rest = ''] = OPEN_QUOTE.exec(line) ?? [];
      if (sign !== '' && !ends(rest, sign)) open = { sign, by: `${indent}  ` };
      return line;
    })
    .join('\n');
}

/** @throws UnreadableFile with the file name and line number */
export function readYaml(text: string, file: string): YamlFile {
  if (text.startsWith('$ANSIBLE_VAULT')) {
    throw new UnreadableFile(`${file} is encrypted: decrypt it with ansible-vault first, or move it to group_vars`);
  }
  const read = (source: string) => {
    const lineCounter = new LineCounter();
    const options = { version: '1.1', lineCounter, merge: true, strict: false, logLevel: 'error' } as const;
    return { document: parseDocument(source, options), lineCounter, source };
  };
  const asWritten = read(text);
  const { document, lineCounter, source } =
    asWritten.document.errors.length === 0 ? asWritten : read(indentContinuations(text));
  const [error] = document.errors;
  if (error !== undefined) throw new UnreadableFile(`${file}: ${error.message.split('\n')[0]}`);
  const lineNumbers = new WeakMap<object, number>();
  const keyLines = new WeakMap<object, Map<string, number>>();
  const lineAt = (node: Node): number => lineCounter.linePos(node.range?.[0] ?? 0).line;
  const plain = (node: unknown): unknown => {
    if (isAlias(node)) return plain(node.resolve(document));
    if (isScalar(node)) return scalarOf(node);
    if (!isSeq(node) && !isMap(node)) return null;
    const value: object = isSeq(node) ? node.items.map(plain) : {};
    if (isMap(node)) {
      for (const { key, value: item } of node.items) {
        const name = isScalar(key) ? String(key.source ?? key.value) : String(plain(key));
        const converted = plain(item);
        if (name === '<<' && typeof converted === 'object' && converted !== null)
          Object.assign(value, Object.assign({}, ...[converted].flat().toReversed(), value));
        else (value as Record<string, unknown>)[name] = converted;
      }
    }
    lineNumbers.set(value, lineAt(node));
    const children = isSeq(node) ? [...node.items.entries()] : node.items.map(({ key }) => [key, key]);
    keyLines.set(
      value,
      new Map(children.flatMap(([key, child]) => (isNode(child) ? [[String(key), lineAt(child)]] : []))),
    );
    return value;
  };
  const { contents } = document;
  const [value, comments] = [plain(contents), readComments(source, contents, lineCounter)];
  attachComments(value, comments);
  return {
    value,
    comments,
    lines: isSeq(contents) ? contents.items.map((item) => lineAt(item as Node)) : [],
    lineOf: (value, key) => (key === undefined ? lineNumbers.get(value) : keyLines.get(value)?.get(String(key))),
  };
}

const MAX_FILE_BYTES = 64 * 1024 * 1024;

/** Reads a playbook, a variables file or a configuration file. @throws UnreadableFile */
export function readProjectFile(path: string): string {
  try {
    // YAML also accepts a carriage return alone as a line break.
    return readSavedText(path, MAX_FILE_BYTES).replace(/\r(?!\n)/g, '\n');
  } catch (error) {
    throw new UnreadableFile((error as Error).message);
  }
}

/** Returns nothing for a file that only Ansible can parse, such as an INI inventory. */
export function tryRead(path: string): readonly (readonly [string, YamlFile])[] {
  try {
    return [[path, readYaml(readProjectFile(path), path)]];
  } catch (error) {
    if (error instanceof UnreadableFile) return [];
    throw error;
  }
}

/** Reads the comments of variable files. Encrypted files are skipped. */
export const commentsIn = (paths: readonly string[]): Comments =>
  commentsOfFiles(paths.flatMap(tryRead).map(([, file]) => file));
