import { createPrivateKey } from 'node:crypto';
import * as fc from 'fast-check';
import { makeSealingKeys, openSealed, seal, sealingPublicKey } from './sealed-box.ts';

const keys = makeSealingKeys();
const privateKey = createPrivateKey(keys.privateKey);

test('round-trips a value with the recipient key', async () => {
  await fc.assert(
    fc.property(
      fc.string({ unit: 'grapheme' }),
      (value) => openSealed(privateKey, seal(keys.publicKey, value)) === value,
    ),
  );
});

test('cannot be opened with another key', () => {
  const other = createPrivateKey(makeSealingKeys().privateKey);
  expect(() => openSealed(other, seal(keys.publicKey, 'hunter2'))).toThrow();
});

test('rejects a modified or truncated box', () => {
  const box = Buffer.from(seal(keys.publicKey, 'hunter2'), 'base64');
  for (let at = 0; at < box.length; at++) {
    const changed = Buffer.from(box);
    changed[at] = (changed[at] ?? 0) ^ 1;
    expect(() => openSealed(privateKey, changed.toString('base64'))).toThrow();
    expect(() => openSealed(privateKey, box.subarray(0, at).toString('base64'))).toThrow();
  }
});

test('derives the public key from the private key', () => {
  expect(sealingPublicKey(keys.privateKey)).toBe(keys.publicKey);
});
