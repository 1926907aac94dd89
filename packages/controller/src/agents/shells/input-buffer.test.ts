import * as fc from 'fast-check';
import { ShellInputBuffer } from './input-buffer.ts';

const text = (bytes: Uint8Array): string => Buffer.from(bytes).toString();

/** Models the input that a runner receives, using the same rules as the agent. */
class Host {
  given = '';
  take({ at, bytes }: { readonly at: number; readonly bytes: Uint8Array }): { bytes: number; again: boolean } {
    if (at > this.given.length) return { bytes: this.given.length, again: true };
    this.given += text(bytes).slice(this.given.length - at);
    return { bytes: this.given.length, again: false };
  }
}

test('delivers each keystroke once and in order, despite lost messages and reconnects', async () => {
  const step = fc.oneof(
    fc.record({
      is: fc.constant('type' as const),
      text: fc.string({ minLength: 1, maxLength: 5, unit: 'grapheme-ascii' }),
    }),
    fc.constantFrom('send', 'send, unanswered', 'lose', 'relink', 'repeat').map((is) => ({ is, text: '' })),
  );
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 40 }), (steps) => {
      const [typed, host] = [new ShellInputBuffer(0), new Host()];
      let [all, number, last] = ['', 0, ''];
      for (const { is, text: keys } of steps) {
        if (is === 'type') {
          typed.accept('me', ++number, Buffer.from(keys), false);
          [all, last] = [all + keys, keys];
        } else if (is === 'repeat' && number > 0) typed.accept('me', number, Buffer.from(last), false);
        else if (is === 'relink') typed.relinked();
        else if (is !== 'repeat') {
          const part = typed.next();
          if (part === undefined || is === 'lose') continue;
          const answer = host.take(part);
          if (is === 'send') typed.taken(answer.bytes, answer.again);
        }
      }
      typed.relinked();
      for (let part = typed.next(); part !== undefined; part = typed.next()) {
        const answer = host.take(part);
        typed.taken(answer.bytes, answer.again);
      }
      expect(host.given).toBe(all);
    }),
  );
});

test("waits for the host's offset after a restart, then sends the buffered input", () => {
  const typed = new ShellInputBuffer();
  typed.accept('me', 1, Buffer.from('ls'), true);
  expect(typed.next()).toBeUndefined();
  typed.taken(7, false);
  expect(typed.next()).toEqual({ at: 7, bytes: Buffer.from('ls'), last: true });
  expect(typed.next()).toBeUndefined();
  typed.relinked();
  expect(typed.next()).toMatchObject({ at: 7, last: true });
});

test('rejects a chunk after a gap in the sequence, and input that overflows the buffer', () => {
  const typed = new ShellInputBuffer(0);
  expect(() => typed.accept('me', 2, Buffer.from('x'), false)).toThrow('may be lost');
  const chunk = Buffer.alloc(16 * 1024);
  expect(() => {
    for (let number = 1; number < 20; number++) typed.accept('me', number, chunk, false);
  }).toThrow('dropped');
  expect(typed.hasRoom).toBe(false);
});
