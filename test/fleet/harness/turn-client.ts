import { createHash, createHmac, randomBytes } from 'node:crypto';
import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';

// Tests bundle this file to run it in a pod, so it imports only from Node.

export type TurnServer = 'restund' | 'coturn';

export interface Login {
  readonly user: string;
  readonly password: string;
}

/** An IPv4 address and a UDP port. */
export interface Peer {
  readonly address: string;
  readonly port: number;
}

/**
 * A call participant that holds an allocation on a TURN relay until it leaves. Messages follow RFC 8489 and RFC 8656.
 */
export interface TurnClient {
  /** The address at which peers reach this participant. */
  readonly relayed: Peer;
  /** Allows traffic to and from a peer. */
  permit(peer: Peer): Promise<void>;
  send(peer: Peer, text: string): void;
  /** Returns the next text from a peer, or undefined if none arrives within three seconds. */
  receive(): Promise<string | undefined>;
  /** Refreshes the allocation, as real clients do periodically. Returns the message type of the reply. */
  refresh(): Promise<number>;
  /** Releases the allocation and closes the socket. */
  leave(): Promise<void>;
}

export const REFRESHED = 0x0104;
const ALLOCATE = 0x0003;
const REFRESH = 0x0004;
const CREATE_PERMISSION = 0x0008;
const SEND = 0x0016;
const COOKIE = 0x2112_a442;
const USERNAME = 0x0006;
const INTEGRITY = 0x0008;
const ERROR_CODE = 0x0009;
const LIFETIME = 0x000d;
const PEER_ADDRESS = 0x0012;
const DATA = 0x0013;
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
  for (let at = HEADER; at < reply.length;) {
    const length = reply.readUInt16BE(at + 2);
    found.set(reply.readUInt16BE(at), reply.subarray(at + 4, at + 4 + length));
    at += 4 + length + (-length & 3);
  }
  return found;
}

function peerAttribute({ address, port }: Peer): Attribute {
  const masked = Buffer.from(address.split('.').map(Number)).readUInt32BE() ^ COOKIE;
  return [PEER_ADDRESS, Buffer.concat([number32((1 << 16) | (port ^ (COOKIE >>> 16))), number32(masked >>> 0)])];
}

const readPeer = (masked: Buffer): Peer => ({
  address: number32((masked.readUInt32BE(4) ^ COOKIE) >>> 0).join('.'),
  port: masked.readUInt16BE(2) ^ (COOKIE >>> 16),
});

/** Returns the attributes of a successful reply, and throws for an error. */
function granted(reply: Buffer): ReadonlyMap<number, Buffer> {
  const attributes = attributesOf(reply);
  const code = attributes.get(ERROR_CODE);
  if (code) throw new Error(`the relay refused the client: ${code.readUInt8(2) * 100 + code.readUInt8(3)}`);
  return attributes;
}

const nextMessage = async (socket: Socket): Promise<Buffer> =>
  (await once(socket, 'message', { signal: AbortSignal.timeout(REPLY_MS) }))[0];

/** Derives a login that expires in `seconds`. restund uses the scheme of Wire's brig, which stock coturn does not know. */
export function loginFor(server: TurnServer, secret: string, seconds = 3600): Login {
  const expiry = Math.floor(Date.now() / 1000) + seconds;
  const user = server === 'restund' ? `d=${expiry}.v=1.k=0.t=s.r=alice` : `${expiry}:alice`;
  const hash = server === 'restund' ? 'sha512' : 'sha1';
  return { user, password: createHmac(hash, secret).update(user).digest('base64') };
}

/** Creates an allocation. Throws if the relay refuses or does not respond. */
export async function joinCall(address: string, port: number, { user, password }: Login): Promise<TurnClient> {
  const socket = createSocket('udp4');
  socket.connect(port, address);
  await once(socket, 'connect');
  const exchange = (request: Buffer): Promise<Buffer> => {
    socket.send(request);
    return nextMessage(socket);
  };
  const transport: Attribute = [TRANSPORT, number32(17 << 24)];
  try {
    const challenge = attributesOf(await exchange(message(ALLOCATE, [transport])));
    const realm = challenge.get(REALM) ?? Buffer.alloc(0);
    const key = createHash('md5').update(`${user}:${realm}:${password}`).digest();
    const credentials: readonly Attribute[] = [
      [USERNAME, Buffer.from(user)],
      [REALM, realm],
      [NONCE, challenge.get(NONCE) ?? Buffer.alloc(0)],
    ];
    const request = (type: number, argument: Attribute) => exchange(message(type, [argument, ...credentials], key));
    const allocation = granted(await request(ALLOCATE, transport));
    return {
      relayed: readPeer(allocation.get(RELAYED_ADDRESS) ?? Buffer.alloc(0)),
      permit: async (peer) => void granted(await request(CREATE_PERMISSION, peerAttribute(peer))),
      send: (peer, text) => socket.send(message(SEND, [peerAttribute(peer), [DATA, Buffer.from(text)]])),
      receive: () =>
        nextMessage(socket).then(
          (data) => attributesOf(data).get(DATA)?.toString(),
          () => undefined,
        ),
      refresh: async () => (await request(REFRESH, [LIFETIME, number32(600)])).readUInt16BE(0),
      leave: async () => {
        await request(REFRESH, [LIFETIME, number32(0)]).finally(() => socket.close());
      },
    };
  } catch (error) {
    socket.close();
    throw error;
  }
}

/** Checks whether a message from one participant reaches another through their relays. */
export async function reaches(from: TurnClient, to: TurnClient): Promise<boolean> {
  await from.permit(to.relayed);
  await to.permit(from.relayed);
  from.send(to.relayed, 'hello');
  return (await to.receive()) === 'hello';
}
