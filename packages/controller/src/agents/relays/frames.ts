/** The types of frames on a relay's connection. Their numbers are part of the wire protocol. */
export const FRAME = { open: 1, text: 2, binary: 3, close: 4, credit: 5, ping: 6, pong: 7 } as const;

export interface Frame {
  readonly type: number;
  readonly channel: number;
  readonly payload: Buffer;
}

/** One byte for the type, and four each for the channel and the payload's length. */
export const HEADER_BYTES = 9;

export function encodeFrames(frames: readonly Frame[]): Buffer {
  const bytes = Buffer.allocUnsafe(frames.reduce((sum, { payload }) => sum + HEADER_BYTES + payload.length, 0));
  let offset = 0;
  for (const { type, channel, payload } of frames) {
    offset = bytes.writeUInt8(type, offset);
    offset = bytes.writeUInt32BE(channel, offset);
    offset = bytes.writeUInt32BE(payload.length, offset);
    offset += payload.copy(bytes, offset);
  }
  return bytes;
}

/** @throws RangeError if a frame is truncated */
export function* decodeFrames(bytes: Buffer): Iterable<Frame> {
  for (let offset = 0; offset < bytes.length;) {
    const start = offset + HEADER_BYTES;
    const end = start + bytes.readUInt32BE(offset + 5);
    if (end > bytes.length) throw new RangeError('truncated frame');
    yield {
      type: bytes.readUInt8(offset),
      channel: bytes.readUInt32BE(offset + 1),
      payload: bytes.subarray(start, end),
    };
    offset = end;
  }
}

export function uint32(value: number): Buffer {
  const bytes = Buffer.allocUnsafe(4);
  bytes.writeUInt32BE(value);
  return bytes;
}
