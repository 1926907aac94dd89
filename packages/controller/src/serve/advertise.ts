import { readFileSync } from 'node:fs';
import { isIP, isIPv6 } from 'node:net';
import { type NetworkInterfaceInfo, networkInterfaces } from 'node:os';
import { MAX_ADDRESSES } from '@rolecall/protocol/limits';
import { ControllerError } from '../error.ts';

type Interfaces = ReturnType<typeof networkInterfaces>;

/** Splits the value of `--advertise` at commas. @throws ControllerError `usage` */
export function parseAdvertised(text: string): readonly string[] {
  const names = [...new Set(text.split(',').map((name) => name.trim().replace(/^\[(.*)\]$/, '$1')))];
  const isValid = (name: string) =>
    (isIP(name) !== 0 || /^[\w.-]{1,253}$/.test(name)) && URL.canParse(urlOf(name, 443));
  const invalid = names.find((name) => !isValid(name));
  if (invalid !== undefined) {
    throw new ControllerError(
      'usage',
      `Invalid --advertise "${invalid}". Give a host name or an IP address, without a scheme or port.`,
    );
  }
  if (names.length > MAX_ADDRESSES)
    throw new ControllerError('usage', `--advertise takes at most ${MAX_ADDRESSES} addresses.`);
  return names;
}

export const urlOf = (name: string, port: number): string => `https://${isIPv6(name) ? `[${name}]` : name}:${port}`;

/** Where others reach this machine: its address on the interface that the default route leaves by, else on any other. IPv6 is for machines that have nothing else. */
export const defaultAddress = (): string =>
  addressAmong(networkInterfaces(), [
    defaultInterface('/proc/net/route', ([, destination]) => destination === '00000000', 0),
    defaultInterface(
      '/proc/net/ipv6_route',
      ([destination, length]) => /^0{32}$/.test(destination ?? '') && length === '00',
      -1,
    ),
  ]);

/** The first usable address, on the interfaces that come first, then on the others; loopback where there is none. */
export function addressAmong(all: Interfaces, first: readonly (string | undefined)[]): string {
  const names = [...first.filter((name) => name !== undefined), ...Object.keys(all)];
  const usable = names.flatMap((name) => (all[name] ?? []).filter(isReached));
  const found = usable.find(({ family }) => family === 'IPv4') ?? usable[0];
  return found?.address ?? '127.0.0.1';
}

/** An address that is good for one link only needs the name of that link at the other end. */
const isReached = ({ address, internal }: NetworkInterfaceInfo): boolean => !internal && !/^fe[89ab]/i.test(address);

/** The interface of the default route in a table of the kernel; `at` is the column of its name. */
function defaultInterface(
  table: string,
  isDefault: (row: readonly string[]) => boolean,
  at: number,
): string | undefined {
  try {
    const rows = readFileSync(table, 'utf8')
      .split('\n')
      .map((line) => line.trim().split(/\s+/));
    return rows
      .filter(isDefault)
      .map((row) => row.at(at))
      .find((name) => name !== 'lo');
  } catch {
    // No /proc, or no IPv6: any address will do.
    return undefined;
  }
}
