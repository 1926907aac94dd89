import { BlockList, isIP } from 'node:net';
import { type Grant, matchesGlob } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';

/** Whether a grant's `certificates` include a DNS name or an IP address. */
export const coversCertificateName = ({ where, certificates }: Grant, name: string): boolean =>
  certificates?.some((pattern) => matches(pattern, name)) ?? where === undefined;

/** @throws ControllerError `malformed` for an invalid CIDR range */
export function checkCertificatePattern(pattern: string): void {
  if (pattern.includes('/')) parseRange(pattern);
}

function matches(pattern: string, name: string): boolean {
  if (!pattern.includes('/')) return matchesGlob(pattern.toLowerCase(), name.toLowerCase());
  return isIP(name) !== 0 && parseRange(pattern).check(name, familyOf(name));
}

const familyOf = (address: string): 'ipv4' | 'ipv6' => (isIP(address) === 6 ? 'ipv6' : 'ipv4');

function parseRange(pattern: string): BlockList {
  const [, address = '', bits] = /^([^/]+)\/(\d{1,3})$/.exec(pattern) ?? [];
  const range = new BlockList();
  try {
    range.addSubnet(address, Number(bits), familyOf(address));
  } catch (cause) {
    throw new ControllerError('malformed', `invalid address range "${pattern}". Use, for example, 10.1.0.0/16.`, {
      cause,
    });
  }
  return range;
}
