import * as fc from 'fast-check';
import { fromBase64, toBase64 } from './base64.ts';
import { type InputChunk, ShellInputSender } from './shell-input.ts';

const bytesOf = (text: string): Uint8Array => new TextEncoder().encode(text);
const textOf = (chunks: readonly InputChunk[]): string =>
  new TextDecoder().decode(Uint8Array.from(chunks.flatMap(({ bytes }) => [...fromBase64(bytes)])));
const settle = () => new Promise((resolve) => setImmediate(resolve));

test('round-trips bytes through base64', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 20_000 }), (bytes) => {
      expect(fromBase64(toBase64(bytes))).toEqual(bytes);
      expect(toBase64(bytes)).toBe(Buffer.from(bytes).toString('base64'));
    }),
  );
});

test('buffers input while a chunk is in flight and sends it in order', async () => {
  const sent: InputChunk[] = [];
  let acknowledge = () => {};
  const send = (chunk: InputChunk) => {
    sent.push(chunk);
    return new Promise<void>((resolve) => {
      acknowledge = resolve;
    });
  };
  const typist = new ShellInputSender({ send, atOnce: 1, onRefused: () => {} });
  for (const key of 'hostname\r') typist.type(bytesOf(key));
  expect(textOf(sent)).toBe('h');
  acknowledge();
  await settle();
  typist.end();
  acknowledge();
  await typist.room();
  expect(textOf(sent)).toBe('hostname\r');
  expect(sent.map(({ number, last }) => [number, last])).toEqual([
    [1, undefined],
    [2, undefined],
    [3, true],
  ]);
});

test('starts over after a rejection and reports it once', async () => {
  const sent: InputChunk[] = [];
  const refused: unknown[] = [];
  const send = async (chunk: InputChunk) => {
    sent.push(chunk);
    if (sent.length <= 2) throw new Error('lost');
  };
  const typist = new ShellInputSender({ send, atOnce: 2, onRefused: (error) => refused.push(error) });
  typist.type(bytesOf('a'));
  typist.type(bytesOf('b'));
  typist.type(bytesOf('c'));
  await settle();
  expect(refused).toHaveLength(1);
  typist.type(bytesOf('d'));
  expect(sent.at(-1)).toMatchObject({ number: 1, bytes: toBase64(bytesOf('d')) });
  expect(sent.at(-1)?.typist).not.toBe(sent[0]?.typist);
});
