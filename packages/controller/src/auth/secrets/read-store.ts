import { isUtf8 } from 'node:buffer';
import { readFile } from 'node:fs/promises';
import { trimSavedValue } from '@rolecall/protocol/saved-text';
import type { SecretStore } from '../../contract/integrations.ts';
import { runProgram } from '../../run-program.ts';

const TIMEOUT_MS = 30_000;

/** Returns a function that reads values from a store. It fetches each document once, so use it for only one plan. */
export function readerOf(store: SecretStore): (key: string) => Promise<string> {
  const outputs = new Map<string, Promise<string>>();
  const run = (...argv: readonly string[]): Promise<string> => {
    const output = outputs.get(argv.join('\0')) ?? outputOf(store, argv);
    outputs.set(argv.join('\0'), output);
    return output;
  };
  return async (key) => {
    const segments = key.split('/');
    // A site chooses the name, which must neither leave the configured path nor become an option.
    if (segments.some((segment) => /^(-|\.+$)/.test(segment)))
      throw new Error('a part of its name starts with "-", or is "." or ".."');
    switch (store.type) {
      case 'program':
        return trimSavedValue(await run(...store.command.map((arg) => arg.replaceAll('{}', key))));
      case 'sops':
        return stringAt(parse(await run(store.program, '--decrypt', '--output-type', 'json', store.file)), segments);
      case 'vault': {
        const path = [store.path, ...segments.slice(0, -1)].join('/');
        const reply = parse(await run(store.program, 'kv', 'get', '-format=json', path));
        const isVersioned = typeof valueAt(reply, ['data', 'metadata', 'version']) === 'number';
        return stringAt(valueAt(reply, isVersioned ? ['data', 'data'] : ['data']), segments.slice(-1));
      }
    }
  };
}

async function outputOf(store: SecretStore, argv: readonly string[]): Promise<string> {
  const environment = { ...store.environment };
  if (store.type === 'vault') {
    environment.VAULT_ADDR = store.address;
    // Read each time, because Vault Agent replaces the token.
    if (store.tokenFile !== undefined) environment.VAULT_TOKEN = (await readFile(store.tokenFile, 'utf8')).trim();
  }
  const output = await runProgram(argv, { timeoutMs: TIMEOUT_MS, environment });
  if (!isUtf8(output)) throw new Error('the value is not valid UTF-8');
  return output.toString();
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    // The parser's own message would quote the secrets.
    throw new Error('the response is not valid JSON');
  }
}

const valueAt = (document: unknown, path: readonly string[]): unknown =>
  path.reduce(
    (value, key) => (typeof value === 'object' && value !== null ? new Map(Object.entries(value)).get(key) : undefined),
    document,
  );

function stringAt(document: unknown, path: readonly string[]): string {
  const value = valueAt(document, path);
  if (typeof value === 'string') return value;
  // A number may already have lost leading zeros or digits.
  throw new Error(value === undefined ? `it has no key ${path.join('/')}` : `${path.join('/')} is not a string`);
}
