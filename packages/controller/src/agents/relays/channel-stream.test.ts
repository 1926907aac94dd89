import { Channel } from './channel.ts';
import { ChannelStream } from './channel-stream.ts';
import type { Frame } from './frames.ts';

test('a writer may reuse its buffer while the frame is still queued', async () => {
  const queued: Frame[] = [];
  const carrier = { isCongested: false, write: (frame: Frame) => queued.push(frame), onceDrained() {}, remove() {} };
  const stream = new ChannelStream(new Channel(1, carrier));
  const buffer = Buffer.alloc(3);
  for (const letter of 'ab') await new Promise((resolve) => stream.write(buffer.fill(letter), resolve));
  expect(queued.map(({ payload }) => payload.toString())).toEqual(['aaa', 'bbb']);
});
