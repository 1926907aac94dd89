import { createCipheriv, createDecipheriv, createHash, randomBytes } from 'node:crypto';
import { gunzipSync, gzipSync } from 'node:zlib';
import { JinjaError } from '../jinja/error.ts';
import { ansibleEngine } from '../jinja/index.ts';
import type { Dict } from '../jinja/values.ts';
import { Variables } from '../variables.ts';
import { decode, encodeFacts } from './spec.ts';

// The results of `run_once` tasks reach the other hosts through the controller, which also stores them. They
// are encrypted with one of the site's secrets, because a result is often a token.

const CIPHER = 'aes-256-gcm';
const NONCE_LENGTH = 12;
const TAG_LENGTH = 16;
/** The agent truncates longer answers to a query. */
const MAX_LENGTH = 60_000;

const keyOf = (secret: string): Buffer => createHash('sha256').update(secret).digest();

/** @throws JinjaError if the results are too large to pass on */
export function sealResults(results: Dict, secret: string): string {
  const nonce = randomBytes(NONCE_LENGTH);
  const cipher = createCipheriv(CIPHER, keyOf(secret), nonce);
  const body = [cipher.update(gzipSync(JSON.stringify(encodeFacts(results)))), cipher.final()];
  const sealed = Buffer.concat([nonce, cipher.getAuthTag(), ...body]).toString('base64');
  if (sealed.length <= MAX_LENGTH) return sealed;
  throw new JinjaError('unsupported', 'the results are too large for the other hosts. Use controller ansible-playbook');
}

export function openResults(sealed: string, secret: string): Dict {
  const bytes = Buffer.from(sealed, 'base64');
  const decipher = createDecipheriv(CIPHER, keyOf(secret), bytes.subarray(0, NONCE_LENGTH));
  decipher.setAuthTag(bytes.subarray(NONCE_LENGTH, NONCE_LENGTH + TAG_LENGTH));
  const body = Buffer.concat([decipher.update(bytes.subarray(NONCE_LENGTH + TAG_LENGTH)), decipher.final()]);
  return new Variables(ansibleEngine()).fill(decode(JSON.parse(gunzipSync(body).toString()))) as Dict;
}
