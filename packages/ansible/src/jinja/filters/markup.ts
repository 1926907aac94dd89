import type { Applied } from '../engine.ts';
import { JinjaError } from '../error.ts';
import { isDict, isTrue, textOf, Undefined } from '../values.ts';
import { escaped } from './paths-and-numbers.ts';

const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'", nbsp: '\u00a0' };

function unescaped(entity: string, name: string): string {
  const character = name.startsWith('#') ? String.fromCodePoint(Number(`0${name.slice(1)}`)) : ENTITIES[name];
  if (character === undefined) throw new JinjaError('unsupported', `striptags does not support the entity ${entity}`);
  return character;
}

export const markupFilters: Readonly<Record<string, Applied>> = {
  striptags: (value) =>
    textOf(value)
      .replace(/<!--.*?-->/gs, '')
      .replace(/<.*?>/gs, '')
      .replace(/\s+/g, ' ')
      .trim()
      .replace(/&(#\d+|#x[\da-f]+|\w+);/gi, unescaped),
  xmlattr: (value, [autospace = true], named) => {
    if (!isDict(value)) throw new JinjaError('value', 'xmlattr expects a dictionary');
    const attributes = Object.entries(value)
      .filter(([, item]) => item !== null && !(item instanceof Undefined))
      .map(([name, item]) => ` ${escaped(name)}="${escaped(textOf(item))}"`);
    return attributes.join('').slice(isTrue(named.autospace ?? autospace) ? 0 : 1);
  },
  filesizeformat: (value, [binary = false], named) => {
    const [bytes, base] = [Number(textOf(value)), isTrue(named.binary ?? binary) ? 1024 : 1000];
    if (Number.isNaN(bytes)) throw new JinjaError('value', `${textOf(value)} is not a number`);
    if (bytes < base) return bytes === 1 ? '1 Byte' : `${Math.trunc(bytes)} Bytes`;
    const units = [...(base === 1024 ? 'K' : 'k'), ...'MGTPEZY'];
    const index = units.findLastIndex((_, i) => bytes >= base ** (i + 1));
    return `${(bytes / base ** (index + 1)).toFixed(1)} ${units[index]}${base === 1024 ? 'i' : ''}B`;
  },
};
