import { createHash, createHmac, randomBytes } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';

/**
 * A call participant that holds an allocation on a TURN relay until it leaves. Messages follow RFC 8489 and RFC 8656.
 */
export interface TurnClient {
  /** The IPv4 address at which peers reach this participant. */
  readonly relayedAddress: string;
  /** Refreshes the allocation, as real clients do periodically. Returns the message type of the reply. */
  refresh(): Promise<number>;
  /** Releases the allocation and closes the socket. */
  leave(): Promise<void>;
}

export const REFRESHED = 0x0104;
const ALLOCATE = 0x0003;
const ALLOCATED = 0x0103;
const REFRESH = 0x0004;
const COOKIE = 0x2112_a442;
const USERNAME = 0x0006;
const INTEGRITY = 0x0008;
const LIFETIME = 0x000d;
const REALM = 0x0014;
const NONCE = 0x0015;
const RELAYED_ADDRESS = 0x0016;
const TRANSPORT = 0x0019;
const HEADER = 20;
const REPLY_MS = 3_000;

type Attribute = readonly [type: number, value: Buffer];

const number32 = (value: number): Buffer => {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value);
  return bytes;
};

const padded = (bytes: Buffer): Buffer => Buffer.concat([bytes, Buffer.alloc(-bytes.length & 3)]);

const attribute = ([type, value]: Attribute): Buffer =>
  Buffer.concat([number32((type << 16) | value.length), padded(value)]);

function message(type: number, attributes: readonly Attribute[], key?: Buffer): Buffer {
  const body = Buffer.concat(attributes.map(attribute));
  const head = (length: number) => Buffer.concat([number32((type << 16) | length), number32(COOKIE), id]);
  const id = randomBytes(12);
  if (key === undefined) return Buffer.concat([head(body.length), body]);
  // The length field includes the MESSAGE-INTEGRITY attribute, whose HMAC covers everything before it.
  const signed = Buffer.concat([head(body.length + 24), body]);
  return Buffer.concat([signed, attribute([INTEGRITY, createHmac('sha1', key).update(signed).digest()])]);
}

function attributesOf(reply: Buffer): ReadonlyMap<number, Buffer> {
  const found = new Map<number, Buffer>();
  for (let at = HEADER; at < reply.length; ) {
    const length = reply.readUInt16BE(at + 2);
    found.set(reply.readUInt16BE(at), reply.subarray(at + 4, at + 4 + length));
    at += 4 + length + (-length & 3);
  }
  return found;
}

/**
 * Creates an allocation, with credentials derived from the shared secret. Throws if the relay refuses or does not
 * respond.
 */
export async function joinCall(address: string, port: number, secret: string): Promise<TurnClient> {
  const socket = createSocket('udp4');
  socket.connect(port, address);
  await once(socket, 'connect');
  const exchange = async (request: Buffer): Promise<Buffer> => {
    const reply = once(socket, 'message', { signal: AbortSignal.timeout(REPLY_MS) });
    socket.send(request);
    return (await reply)[0];
  };
  const transport: Attribute = [TRANSPORT, number32(17 << 24)];
  try {
    const challenge = attributesOf(await exchange(message(ALLOCATE, [transport])));
    const realm = challenge.get(REALM) ?? Buffer.alloc(0);
    const user = `${Math.floor(Date.now() / 1000) + 3600}:alice`;
    const password = createHmac('sha1', secret).update(user).digest('base64');
    const key = createHash('md5').update(`${user}:${realm}:${password}`).digest();
    const credentials: readonly Attribute[] = [
      [USERNAME, Buffer.from(user)],
      [REALM, realm],
      [NONCE, challenge.get(NONCE) ?? Buffer.alloc(0)],
    ];
    const reply = await exchange(message(ALLOCATE, [transport, ...credentials], key));
    const type = reply.readUInt16BE(0);
    if (type !== ALLOCATED) throw new Error(`the relay refused the client: 0x${type.toString(16)}`);
    const setLifetime = async (seconds: number) =>
      (await exchange(message(REFRESH, [[LIFETIME, number32(seconds)], ...credentials], key))).readUInt16BE(0);
    const masked = attributesOf(reply).get(RELAYED_ADDRESS)?.readUInt32BE(4) ?? COOKIE;
    return {
      relayedAddress: number32((masked ^ COOKIE) >>> 0).join('.'),
      refresh: () => setLifetime(600),
      leave: async () => {
        await setLifetime(0);
        socket.close();
      },
    };
  } catch (error) {
    socket.close();
    throw error;
  }
}
