import { MAX_ADDRESSES, MAX_FRAME_BYTES } from '@rolecall/protocol/limits';
import { CONTROLLER_URL } from '@rolecall/protocol/standby';
import { z } from 'zod';

/** Version of the protocol between a relay and a controller. Agents' messages have their own revision. */
export const RELAY_REVISION = 1;
/** A relay sends a heartbeat this often, and the controller replies to each. */
export const RELAY_BEAT_MS = 5_000;
/** Either side drops the connection after this many heartbeat intervals without any data. */
export const RELAY_MISSED_BEATS = 12;

export const ControllerUrls = z.array(z.string().max(300).regex(CONTROLLER_URL)).max(MAX_ADDRESSES);
export const Pem = z.string().max(8_192);

/** `revision` is the newest revision that the relay supports. */
export const RelayBeat = z.strictObject({ revision: z.int().min(1), version: z.string().max(64) });

/** The reply to a heartbeat. `certificate` is a renewed one for the relay's existing key. */
export const RelayUpdate = z.strictObject({
  addresses: ControllerUrls,
  standbys: ControllerUrls,
  certificate: Pem.optional(),
});
export type RelayUpdate = z.infer<typeof RelayUpdate>;

/** The relay's client: its address, and the certificate whose key it has proved to hold, as base64 DER. */
const peer = { address: z.string().regex(/^[\w.:%-]{0,64}$/), certificate: z.string().max(8_192).optional() };

export const ChannelRequest = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('agent'), ...peer, hello: z.string().max(MAX_FRAME_BYTES) }),
  z.strictObject({ kind: z.literal('http'), ...peer }),
]);
export type ChannelRequest = z.infer<typeof ChannelRequest>;
export type RelayPeer = Pick<ChannelRequest, 'address' | 'certificate'>;

/** The content of the token that `controller relays add` prints. */
export const JoinToken = z.strictObject({ controllers: ControllerUrls.min(1), ca: Pem, secret: z.string().max(64) });
export type JoinToken = z.infer<typeof JoinToken>;
/** Lets secret scanners recognize leaked tokens. */
export const JOIN_PREFIX = 'rcr_';

export const JoinRequest = z.strictObject({ secret: z.string().max(64), publicKey: z.string().max(1_000) });
export const JoinResponse = z.strictObject({
  name: z.string(),
  url: z.string().regex(CONTROLLER_URL),
  certificate: Pem,
});
