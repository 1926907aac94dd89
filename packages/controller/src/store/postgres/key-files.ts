import { createCipheriv, createDecipheriv, hkdfSync, randomBytes } from 'node:crypto';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Execute } from '../core/engine.ts';
import { defineWrite } from '../core/write.ts';

/** The contents of key files, by their path in the data directory. */
export type KeyFiles = ReadonlyMap<string, string>;

const NONCE_BYTES = 12;
const TAG_BYTES = 16;

/** Symmetric, unlike age, so that nobody without `secrets.key` can store a CA or an admin token of their own. */
const cipherKey = (secretsKey: string): Buffer =>
  Buffer.from(hkdfSync('sha256', secretsKey, '', 'rolecall key files', 32));

/** @throws ControllerError `wrong_key` */
export async function readKeyFiles(execute: Execute, secretsKey: string): Promise<KeyFiles> {
  const { rows } = await execute('SELECT path, ciphertext FROM key_file ORDER BY path', []);
  return new Map(
    (rows as { path: string; ciphertext: Buffer }[]).map(({ path, ciphertext }) => [
      path,
      decrypt(secretsKey, path, ciphertext),
    ]),
  );
}

export async function putKeyFiles(execute: Execute, secretsKey: string, files: KeyFiles): Promise<void> {
  for (const [path, content] of files) {
    await execute('INSERT INTO key_file VALUES ($1, $2) ON CONFLICT (path) DO UPDATE SET ciphertext = $2', [
      path,
      encrypt(secretsKey, path, content),
    ]);
  }
}

/** Replaces all key files in one directory. */
export const replaceKeyFiles = defineWrite(
  async ({ execute }, secretsKey: string, directory: string, files: KeyFiles): Promise<void> => {
    await execute('DELETE FROM key_file WHERE starts_with(path, $1)', [`${directory}/`]);
    await putKeyFiles(execute, secretsKey, files);
  },
);

function encrypt(secretsKey: string, path: string, content: string): Buffer {
  const nonce = randomBytes(NONCE_BYTES);
  const cipher = createCipheriv('aes-256-gcm', cipherKey(secretsKey), nonce).setAAD(Buffer.from(path));
  return Buffer.concat([nonce, cipher.update(content, 'utf8'), cipher.final(), cipher.getAuthTag()]);
}

function decrypt(secretsKey: string, path: string, stored: Buffer): string {
  try {
    const decipher = createDecipheriv('aes-256-gcm', cipherKey(secretsKey), stored.subarray(0, NONCE_BYTES), {
      authTagLength: TAG_BYTES,
    });
    decipher.setAAD(Buffer.from(path)).setAuthTag(stored.subarray(-TAG_BYTES));
    return Buffer.concat([decipher.update(stored.subarray(NONCE_BYTES, -TAG_BYTES)), decipher.final()]).toString();
  } catch (cause) {
    throw new ControllerError('wrong_key', `secrets.key does not belong to this database: it cannot decrypt ${path}`, {
      hint: "Copy secrets.key from another controller's data directory.",
      cause,
    });
  }
}
