import { type Answers, type RawAnswers, valuesByHost } from '@rolecall/roles';
import type { Params } from './params.ts';

/** The ports of running relays. They differ from the site's while a restart is postponed. */
export interface Ports {
  /** Such as `udp/3478`. */
  readonly listeners: readonly string[];
  /** Such as `49152-65535`. */
  readonly ranges: readonly string[];
}

const portsOf = (port: number, tlsPort: number | undefined, { first, last }: Params['relay']): Ports => ({
  listeners: [`udp/${port}`, `tcp/${port}`, ...(tlsPort ? [`tcp/${tlsPort}`] : [])],
  ranges: [`${first}-${last}`],
});

/** Parses the settings that a relay was started with. */
export function readPorts({ content }: RawAnswers['file']): Ports | undefined {
  const [port, tlsPort, first, last] = ['port', 'tls_port', 'first', 'last'].map((name) =>
    Number(new RegExp(`^${name}=(\\d+)$`, 'm').exec(content)?.[1]),
  );
  return port && first && last ? portsOf(port, tlsPort, { first, last }) : undefined;
}

/** Returns the ports that relays still use, and that the site no longer has. */
export function outdatedPorts(running: Answers<Ports>, { port, tls, relay }: Params): Ports {
  const declared = portsOf(port, tls?.port, relay);
  const outdated = (kind: keyof Ports) =>
    [...new Set(valuesByHost(running).flatMap(([, ports]) => ports[kind]))].filter(
      (entry) => !declared[kind].includes(entry),
    );
  return { listeners: outdated('listeners'), ranges: outdated('ranges') };
}
