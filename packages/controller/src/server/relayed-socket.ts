import { X509Certificate } from 'node:crypto';
import type { Channel } from '../agents/relays/channel.ts';
import { ChannelStream } from '../agents/relays/channel-stream.ts';
import type { RelayPeer } from '../agents/relays/messages.ts';
import { networkOf } from './attempts.ts';

/** The connection of an HTTP request that a relay has forwarded. */
export class RelayedSocket extends ChannelStream {
  readonly relay: string;
  readonly certificate: X509Certificate | undefined;
  /** Includes the relay's name, so that it cannot use up the rate limit of an address outside its network. */
  readonly remoteAddress: string;

  constructor(channel: Channel, relay: string, { address, certificate }: RelayPeer) {
    super(channel);
    this.relay = relay;
    this.certificate = certificate === undefined ? undefined : parseCertificate(certificate);
    this.remoteAddress = `${networkOf(address)} via ${relay}`;
  }
}

export const parseCertificate = (base64: string): X509Certificate => new X509Certificate(Buffer.from(base64, 'base64'));

/** Returns the name of the relay that forwarded a request, or null if it came directly. */
export const relayOf = (socket: object): string | null => (socket instanceof RelayedSocket ? socket.relay : null);
