import { Heartbeat } from './heartbeat.ts';

test('sends heartbeats before giving up, even after the event loop has stalled', async () => {
  let beats = 0;
  await new Promise<void>((silent) => {
    new Heartbeat(1, { beat: () => beats++, silent });
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20);
  });
  expect(beats).toBe(3);
});
