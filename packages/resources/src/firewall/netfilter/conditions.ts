import type { Condition } from './model.ts';
import { type AddressRange, contains, type Family, overlaps, type PortRange } from './ranges.ts';

export const always: Condition = () => true;
export const never: Condition = () => false;
export const unknown: Condition = () => undefined;

/** Matches only exceptional clients, such as those on a block list or over a rate limit. */
export const rarely: Condition = ({ isTypical }) => (isTypical ? false : undefined);

export const not =
  (condition: Condition): Condition =>
  (packet) => {
    const matches = condition(packet);
    return matches === undefined ? undefined : !matches;
  };

export const isFamily =
  (family: Family): Condition =>
  (packet) =>
    packet.family === family;

const PROTOCOL_NUMBERS = { tcp: '6', udp: '17' };

/** Matches protocols by name or number. */
export const isProtocol =
  (protocols: readonly string[]): Condition =>
  ({ transport }) =>
    protocols.includes(transport) || protocols.includes(PROTOCOL_NUMBERS[transport]);

export const toPorts =
  (ranges: readonly PortRange[]): Condition =>
  ({ port }) =>
    ranges.some(([first, last]) => first <= port && port <= last);

export const fromAddresses =
  (ranges: readonly AddressRange[]): Condition =>
  (packet) => {
    if (ranges.some((range) => contains(range, packet.source))) return true;
    const isOutside = (range: AddressRange): boolean => !(packet.output && contains(packet.output.subnet, range));
    return ranges.some((range) => overlaps(range, packet.source) && isOutside(range)) ? rarely(packet) : false;
  };

export const toAddresses =
  (ranges: readonly AddressRange[]): Condition =>
  ({ destinations }) => {
    const matching = destinations.filter((address) => ranges.some((range) => contains(range, address)));
    if (matching.length === 0) return false;
    return matching.length === destinations.length ? true : undefined;
  };

/** Loopback and the bridges of container engines. Packets from other machines never arrive on them. */
const INTERNAL_INTERFACE = /^(lo|(docker|podman|cni|cni-podman)\d+|br-[0-9a-f]{12})$/;

/** Matches interface names. A trailing `*` stands for any suffix. */
export const onInterface =
  (side: 'input' | 'output', patterns: readonly string[]): Condition =>
  (packet) => {
    const name = side === 'input' ? packet.input : packet.output?.interface;
    if (name === undefined) {
      return side === 'input' && patterns.every((pattern) => INTERNAL_INTERFACE.test(pattern)) ? false : undefined;
    }
    return patterns.some((pattern) =>
      pattern.endsWith('*') ? name.startsWith(pattern.slice(0, -1)) : name === pattern,
    );
  };

/** Matches connection tracking states and statuses, in lower case. */
export const inState =
  (states: readonly string[]): Condition =>
  ({ isTranslated }) =>
    states.includes('new') || (isTranslated && states.includes('dnat'));

/** Matches the routing type of the destination. It is `local` unless the packet has been translated to elsewhere. */
export const toAddressType =
  (types: readonly string[]): Condition =>
  ({ isTranslated, isOutgoing }) => {
    if (isOutgoing) return types.includes('unicast');
    if (!isTranslated) return types.includes('local');
    return types.includes('local') || types.includes('unicast') ? undefined : false;
  };

/** Matches if, of the TCP flags in `mask`, exactly those in `set` are set. The first packet has only SYN. */
export const hasTcpFlags = (mask: readonly string[], set: readonly string[]): Condition =>
  set.join() === (mask.includes('syn') ? 'syn' : '') ? always : never;

/** Builds a condition from parsed values. If any could not be parsed, the result is unknown. */
export const ifParsed = <T>(
  values: readonly (T | undefined)[],
  build: (values: readonly T[]) => Condition,
): Condition => (values.every((value) => value !== undefined) ? build(values) : unknown);
