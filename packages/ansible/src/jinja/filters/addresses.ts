// This is part of the pack for ansible.task, which ipaddr.js would take over its size limit.
import type { Applied } from '../engine.ts';
import { JinjaError } from '../error.ts';
import { assertKnown, isList, textOf } from '../values.ts';

interface Network {
  readonly address: number;
  readonly prefix: number;
  readonly first: number;
  readonly size: number;
}

const dotted = (value: number): string => [24, 16, 8, 0].map((bits) => Math.floor(value / 2 ** bits) % 256).join('.');

const QUERIES: Readonly<Record<string, (network: Network) => unknown>> = {
  address: ({ address, first, size }) => (size <= 2 || address !== first ? dotted(address) : null),
  netmask: ({ size }) => dotted(2 ** 32 - size),
  network: ({ first }) => dotted(first),
  prefix: ({ prefix }) => prefix,
  size: ({ size }) => size,
  subnet: ({ first, prefix }) => `${dotted(first)}/${prefix}`,
};

export const isAddressQuery = (query: unknown): boolean => Object.hasOwn(QUERIES, String(query));

function networkOf(text: string): Network {
  const [, ...parts] = /^(\d+)\.(\d+)\.(\d+)\.(\d+)(?:\/(\d+))?$/.exec(text) ?? [];
  const [octets, prefix] = [parts.slice(0, 4), Number(parts[4] ?? 32)];
  if (octets.length === 0 || prefix > 32 || octets.some((octet) => Number(octet) > 255 || /^0./.test(octet)))
    throw new JinjaError('unsupported', `ipaddr only supports IPv4 addresses such as 10.0.0.1/24, not "${text}"`);
  const [address, size] = [octets.reduce((sum, octet) => sum * 256 + Number(octet), 0), 2 ** (32 - prefix)];
  return { address, prefix, size, first: address - (address % size) };
}

/** The most common queries of `ansible.utils.ipaddr`, for IPv4. */
export const ipaddr: Applied = (value, [query = '']) => {
  assertKnown(value);
  const answer = isAddressQuery(query) ? QUERIES[String(query)] : undefined;
  if (answer === undefined) throw new JinjaError('unsupported', `ipaddr('${textOf(query)}') is not supported`);
  const one = (item: unknown) => answer(networkOf(textOf(item)));
  return isList(value) ? value.map(one).filter(Boolean) : one(value);
};
