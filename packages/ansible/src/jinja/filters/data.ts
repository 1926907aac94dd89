import { createHash } from 'node:crypto';
import type { Applied } from '../engine.ts';
import { JinjaError } from '../error.ts';
import {
  assertNotSecret,
  type Dict,
  Float,
  isDict,
  isEqual,
  isList,
  isTrue,
  itemsOf,
  numberIn,
  order,
  representation,
  textOf,
  Undefined,
} from '../values.ts';
import { bytesOf } from './binary.ts';
import { yamlText } from './yaml-text.ts';

/** Serializes like Python's `json.dumps`. */
export function json(value: unknown, indent: number | undefined, sortKeys: boolean, depth = 0): string {
  assertNotSecret(value, 'converting to JSON');
  const lineBreak = indent === undefined ? '' : `\n${' '.repeat(indent * (depth + 1))}`;
  const end = indent === undefined ? '' : `\n${' '.repeat(indent * depth)}`;
  const comma = indent === undefined ? ', ' : ',';
  const nested = (item: unknown) => json(item, indent, sortKeys, depth + 1);
  if (isList(value))
    return value.length === 0 ? '[]' : `[${lineBreak}${value.map(nested).join(comma + lineBreak)}${end}]`;
  if (isDict(value)) {
    const names = sortKeys ? Object.keys(value).sort() : Object.keys(value);
    if (names.length === 0) return '{}';
    return `{${lineBreak}${names.map((name) => `${ascii(name)}: ${nested(value[name])}`).join(comma + lineBreak)}${end}}`;
  }
  if (typeof value === 'string') return ascii(value);
  return value === null || typeof value === 'boolean' ? String(value) : representation(value);
}

const ascii = (text: string): string =>
  JSON.stringify(text).replace(/[\u007f-\uffff]/g, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`);

function merged(base: unknown, other: unknown, recursive: boolean, lists: string): unknown {
  if (isDict(base) && isDict(other)) {
    const both = { ...base };
    for (const [name, value] of Object.entries(other)) {
      const isMerged = Object.hasOwn(base, name) && (recursive || isList(value));
      both[name] = isMerged ? merged(base[name], value, recursive, lists) : value;
    }
    return both;
  }
  if (!isList(base) || !isList(other)) return other;
  const missing = (from: readonly unknown[], exclude: readonly unknown[]) =>
    from.filter((item) => !exclude.some((candidate) => isEqual(candidate, item)));
  switch (lists) {
    case 'append':
      return [...base, ...other];
    case 'prepend':
      return [...other, ...base];
    case 'append_rp':
      return [...missing(base, other), ...other];
    case 'prepend_rp':
      return [...other, ...missing(base, other)];
    case 'keep':
      return base;
    default:
      return other;
  }
}

const requireDict = (value: unknown): Dict => {
  assertNotSecret(value, 'a dictionary filter');
  if (isDict(value)) return value;
  throw new JinjaError('value', `${representation(value)} is not a dictionary`);
};

const hash =
  (algorithm: string): Applied =>
  (value) =>
    createHash(algorithm).update(bytesOf(value)).digest('hex');

const ANSIBLE_NAMESPACE = '361E6D51-FAEC-444A-9079-341386DA8E2E';

/** Returns a version 5 UUID, as defined in RFC 9562. */
function uuid(namespace: string, name: string): string {
  const bytes = createHash('sha1').update(namespace.replaceAll('-', ''), 'hex').update(name).digest().subarray(0, 16);
  bytes.writeUInt8((bytes.readUInt8(6) & 0x0f) | 0x50, 6);
  bytes.writeUInt8((bytes.readUInt8(8) & 0x3f) | 0x80, 8);
  return bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

export const dataFilters: Readonly<Record<string, Applied>> = {
  combine: (value, others, named) => {
    const recursive = isTrue(named.recursive ?? false);
    const lists = textOf(named.list_merge ?? 'replace');
    return [value, ...others].flat().reduce((all, other) => merged(all, requireDict(other), recursive, lists), {});
  },
  dict2items: (value, [key = 'key', item = 'value'], named) =>
    Object.entries(requireDict(value)).map(([name, entry]) => ({
      [textOf(named.key_name ?? key)]: name,
      [textOf(named.value_name ?? item)]: entry,
    })),
  items2dict: (value, [key = 'key', item = 'value'], named) =>
    Object.fromEntries(
      itemsOf(value).map((entry) => [
        textOf(requireDict(entry)[textOf(named.key_name ?? key)]),
        requireDict(entry)[textOf(named.value_name ?? item)],
      ]),
    ),
  dictsort: (value, [exact = false, by = 'key', reverse = false], named) => {
    const at = (named.by ?? by) === 'value' ? 1 : 0;
    const key = (entry: readonly unknown[]) =>
      typeof entry[at] === 'string' && !isTrue(named.case_sensitive ?? exact) ? entry[at].toLowerCase() : entry[at];
    const sign = isTrue(named.reverse ?? reverse) ? -1 : 1;
    return Object.entries(requireDict(value)).sort((first, other) => sign * order(key(first), key(other)));
  },
  items: (value) => Object.entries(requireDict(value)),
  to_json: (value, _, { indent, sort_keys = false }) => json(value, numberIn(indent), isTrue(sort_keys)),
  tojson: (value, [indent]) =>
    json(value, numberIn(indent), true).replace(/[<>&']/g, (char) => `\\u00${char.charCodeAt(0).toString(16)}`),
  to_nice_json: (value, [indent = 4], named) =>
    json(value, numberIn(named.indent ?? indent) ?? 4, isTrue(named.sort_keys ?? true)),
  from_json: (value) => JSON.parse(textOf(value)),
  to_yaml: (value, _, { indent = 2, sort_keys = true, width, default_flow_style: flow = null }) =>
    yamlText(value, {
      indent: numberIn(indent) ?? 2,
      sorts: isTrue(sort_keys),
      flowsLeaves: flow === null,
      width: numberIn(width) ?? 80,
    }),
  to_nice_yaml: (value, [indent = 4], named) =>
    yamlText(value, {
      indent: numberIn(named.indent ?? indent) ?? 4,
      sorts: isTrue(named.sort_keys ?? true),
      flowsLeaves: false,
      width: numberIn(named.width) ?? 80,
    }),
  b64encode: (value) => Buffer.from(textOf(value)).toString('base64'),
  b64decode: (value) => Buffer.from(textOf(value), 'base64').toString('utf8'),
  urldecode: (value) =>
    textOf(value)
      .replaceAll('+', ' ')
      .replace(/(%[\da-f]{2})+/gi, (bytes) => Buffer.from(bytes.replaceAll('%', ''), 'hex').toString()),
  to_uuid: (value, [namespace = ANSIBLE_NAMESPACE], named) => uuid(textOf(named.namespace ?? namespace), textOf(value)),
  md5: hash('md5'),
  sha1: hash('sha1'),
  checksum: hash('sha1'),
  hash: (value, [algorithm = 'sha1'], named, engine) => hash(textOf(algorithm))(value, [], named, engine),
  type_debug: (value) => {
    if (value instanceof Undefined) return 'AnsibleUndefined';
    if (value === null) return 'NoneType';
    if (typeof value === 'string') return 'str';
    if (typeof value === 'boolean') return 'bool';
    if (isList(value)) return 'list';
    return isDict(value) ? 'dict' : value instanceof Float || !Number.isInteger(value) ? 'float' : 'int';
  },
};
