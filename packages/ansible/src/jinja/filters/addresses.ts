import { subnetOf } from '../../ipv4-subnet.ts';
import type { Applied } from '../engine.ts';
import { JinjaError } from '../error.ts';
import { assertKnown, isList, textOf } from '../values.ts';

interface Network {
  readonly address: string;
  readonly netmask: string;
  readonly network: string;
  readonly prefix: number;
}

const QUERIES: Readonly<Record<string, (network: Network) => unknown>> = {
  address: ({ address, network, prefix }) => (prefix >= 31 || address !== network ? address : null),
  netmask: ({ netmask }) => netmask,
  network: ({ network }) => network,
  prefix: ({ prefix }) => prefix,
  size: ({ prefix }) => 2 ** (32 - prefix),
  subnet: ({ network, prefix }) => `${network}/${prefix}`,
};

export const isAddressQuery = (query: unknown): boolean => Object.hasOwn(QUERIES, String(query));

const isOctet = (text: string): boolean => /^(0|[1-9]\d*)$/.test(text) && Number(text) <= 255;

function networkOf(text: string): Network {
  const [, address = '', length = 32] = /^(\d+(?:\.\d+){3})(?:\/(\d+))?$/.exec(text) ?? [];
  const prefix = Number(length);
  if (prefix > 32 || !address.split('.').every(isOctet))
    throw new JinjaError('unsupported', `ipaddr only supports IPv4 addresses such as 10.0.0.1/24, not "${text}"`);
  return { address, prefix, ...subnetOf(address, prefix) };
}

/** The most common queries of `ansible.utils.ipaddr`, for IPv4. */
export const ipaddr: Applied = (value, [query = '']) => {
  assertKnown(value);
  const answer = isAddressQuery(query) ? QUERIES[String(query)] : undefined;
  if (answer === undefined) throw new JinjaError('unsupported', `ipaddr('${textOf(query)}') is not supported`);
  const one = (item: unknown) => answer(networkOf(textOf(item)));
  return isList(value) ? value.map(one).filter(Boolean) : one(value);
};
