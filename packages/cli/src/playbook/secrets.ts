import { mkdirSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import type { ImportedProject } from '@rolecall/ansible/convert';
import type { SecretName } from '@rolecall/protocol';
import type { Client } from '../client/client.ts';
import type { Context } from '../context.ts';
import { askPassword } from '../ssh/read-password.ts';
import { writeToCache } from './cache.ts';
import type { PlaybookOptions } from './options.ts';

/** Returns the vault options as values of `--vault-id` that work in any directory, and without a terminal. */
export async function vaultIdsOf(options: PlaybookOptions, context: Context): Promise<readonly string[]> {
  const { vaultId = [], askVaultPassword } = options;
  const ids: string[] = [];
  for (const id of [...vaultId, ...(askVaultPassword ? ['prompt'] : [])]) {
    const [, label = '', source = ''] = /^([^@]*@)?(.*)$/s.exec(id) ?? [];
    const path = source === 'prompt' ? await promptOnce(label.slice(0, -1), ids.length, context) : source;
    ids.push(label + resolve(path.replace(/^~(?=\/)/, homedir())));
  }
  return ids;
}

/** Ansible starts several times. Returns a script that gives it the password, which is never written to disk. */
async function promptOnce(label: string, index: number, context: Context): Promise<string> {
  const variable = `ROLECALL_VAULT_PASSWORD_${index}`;
  process.env[variable] = await askPassword(`Vault password${label && ` (${label})`}: `, 'the vault prompt', context);
  const script = `#!/bin/sh\nexec printenv ${variable}\n`;
  const { directory } = writeToCache((into) => writeFileSync(join(into, 'password'), script, { mode: 0o700 }));
  return join(directory, 'password');
}

/** Stores a playbook's secrets on the controller, and its new passwords in the files where Ansible looks for them. */
export async function storeSecrets(client: Client, { secrets, newPasswords }: ImportedProject): Promise<void> {
  if (secrets.length === 0) return;
  const known = new Set<string>((await client.call('secrets.list', {})).map(({ name }) => name));
  for (const { name, value } of secrets.filter((secret) => !known.has(secret.name)))
    await client.call('secrets.set', { name: name as SecretName, value: Buffer.from(value).toString('base64') });
  for (const [path, content] of newPasswords) {
    mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
    // If another command has just created the file, this one must not apply a different password.
    writeFileSync(path, `${content.trimEnd()}\n`, { mode: 0o600, flag: 'wx' });
  }
}
