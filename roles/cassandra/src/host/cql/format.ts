import { SocketAddress } from 'node:net';
import { ProgramError } from '@rolecall/roles/program';
import type { Cell, ColumnType } from './session.ts';

export const TYPE = {
  ascii: 1,
  bigint: 2,
  blob: 3,
  boolean: 4,
  counter: 5,
  int: 9,
  text: 10,
  timestamp: 11,
  uuid: 12,
  varchar: 13,
  timeuuid: 15,
  inet: 16,
  list: 32,
  map: 33,
  set: 34,
} as const;

export const byBytes = (a: string, b: string): number => Buffer.compare(Buffer.from(a), Buffer.from(b));

function formatAddress(bytes: Buffer): string {
  if (bytes.length === 4) return bytes.join('.');
  return new SocketAddress({ family: 'ipv6', address: bytes.toString('hex').replace(/.{4}(?!$)/g, '$&:') }).address;
}

/** cassandra-finish compares this text with what earlier releases have stored, so the order must not change. */
function formatCollection(bytes: Buffer, types: readonly ColumnType[]): string {
  let offset = 4;
  const next = (type: ColumnType): string => {
    const start = offset + 4;
    offset = start + Math.max(0, bytes.readInt32BE(offset));
    return formatCell({ type, bytes: bytes.subarray(start, offset) });
  };
  const elements = Array.from({ length: bytes.readInt32BE() }, () => types.map(next).join('='));
  return elements.sort(byBytes).join(' ');
}

/** Formats a value for scripts. Null is empty, and types that they do not need are hexadecimal. */
export function formatCell({ type, bytes }: Cell): string {
  if (bytes === null || bytes.length === 0) return '';
  switch (type.code) {
    case TYPE.ascii:
    case TYPE.text:
    case TYPE.varchar:
      return bytes.toString();
    case TYPE.bigint:
    case TYPE.counter:
    case TYPE.timestamp:
      return `${bytes.readBigInt64BE()}`;
    case TYPE.int:
      return `${bytes.readInt32BE()}`;
    case TYPE.boolean:
      return `${bytes[0] !== 0}`;
    case TYPE.inet:
      return formatAddress(bytes);
    case TYPE.uuid:
    case TYPE.timeuuid:
      return bytes.toString('hex').replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
    case TYPE.list:
    case TYPE.map:
    case TYPE.set:
      return formatCollection(bytes, [type.info ?? []].flat());
    default:
      return bytes.toString('hex');
  }
}

/** Encodes a partition key as SSTables do, in hexadecimal. Each column of a composite key has a length and a NUL byte. */
export function formatKey(columns: readonly Cell[]): string {
  const parts = columns.map(({ bytes }) => {
    if (bytes === null) throw new ProgramError('cassandra-cql: a column of the partition key is null');
    const hex = bytes.toString('hex');
    return columns.length === 1 ? hex : `${bytes.length.toString(16).padStart(4, '0')}${hex}00`;
  });
  return parts.join('');
}
