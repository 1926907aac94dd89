import { readFileSync } from 'node:fs';
import { isIP, isIPv6 } from 'node:net';
import { type NetworkInterfaceInfo, networkInterfaces } from 'node:os';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { MAX_ADDRESSES } from '@rolecall/protocol/limits';

type Interfaces = ReturnType<typeof networkInterfaces>;

/**
 * Parses the comma-separated value of `--advertise`.
 * @throws ControllerError `usage`
 */
export function parseAdvertised(text: string): readonly string[] {
  const names = [...new Set(text.split(',').map((name) => name.trim().replace(/^\[(.*)\]$/, '$1')))];
  const isValid = (name: string) =>
    (isIP(name) !== 0 || /^[\w.-]{1,253}$/.test(name)) && URL.canParse(urlOf(name, 443));
  const invalid = names.find((name) => !isValid(name));
  if (invalid !== undefined) {
    throw new ControllerError(
      'usage',
      `invalid --advertise "${invalid}". Give a host name or an IP address, without a scheme or port.`,
    );
  }
  if (names.length > MAX_ADDRESSES)
    throw new ControllerError('usage', `--advertise takes at most ${MAX_ADDRESSES} addresses.`);
  return names;
}

export const urlOf = (name: string, port: number): string => `https://${isIPv6(name) ? `[${name}]` : name}:${port}`;

/**
 * Returns this machine's address, preferring the interface of the default route. IPv6 is used only if there is no IPv4
 * address.
 */
export const defaultAddress = (): string =>
  addressAmong(networkInterfaces(), [
    defaultInterface('/proc/net/route', ([, destination]) => destination === '00000000', 0),
    defaultInterface(
      '/proc/net/ipv6_route',
      ([destination, length]) => /^0{32}$/.test(destination ?? '') && length === '00',
      -1,
    ),
  ]);

/** Returns the first usable address, trying the interfaces in `first` before the others. Falls back to loopback. */
export function addressAmong(all: Interfaces, first: readonly (string | undefined)[]): string {
  const names = [...first.filter((name) => name !== undefined), ...Object.keys(all)];
  const usable = names.flatMap((name) => (all[name] ?? []).filter(isRoutable));
  const found = usable.find(({ family }) => family === 'IPv4') ?? usable[0];
  return found?.address ?? '127.0.0.1';
}

/** Link-local addresses are excluded, because the peer would need a zone id to use them. */
const isRoutable = ({ address, internal }: NetworkInterfaceInfo): boolean => !internal && !/^fe[89ab]/i.test(address);

/** Returns the default route's interface from a kernel routing table. `column` is the index of the interface name. */
function defaultInterface(
  table: string,
  isDefault: (row: readonly string[]) => boolean,
  column: number,
): string | undefined {
  try {
    const rows = readFileSync(table, 'utf8')
      .split('\n')
      .map((line) => line.trim().split(/\s+/));
    return rows
      .filter(isDefault)
      .map((row) => row.at(column))
      .find((name) => name !== 'lo');
  } catch {
    // No /proc, or no IPv6: any address will do.
    return undefined;
  }
}
