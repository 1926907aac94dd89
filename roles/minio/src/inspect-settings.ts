import { createHash } from 'node:crypto';
import { ask, containsSecret, programText } from '@rolecall/roles';
import type { Params } from './params.ts';

/** A member's settings. Each key is `none`, `server`, or the hash of a static encryption key. */
export interface Inspected {
  readonly currentKey: string;
  /** Ignores `settings.MINIO_KMS_SECRET_KEY`, which must not appear in a command line. */
  readonly declaredKey: string;
  readonly names: readonly string[];
}

export const ENVIRONMENT_FUNCTIONS: string = programText(new URL('./environment.sh', import.meta.url));
export const KEY_FUNCTIONS = `${ENVIRONMENT_FUNCTIONS}\n${programText(new URL('./identify-key.sh', import.meta.url))}`;
export const INSPECT_PROGRAM = `${KEY_FUNCTIONS}\n${programText(new URL('./inspect-settings.sh', import.meta.url))}`;

export const KEY_SOURCE = /^MINIO_(CONFIG_ENV_FILE|KMS_(SECRET_KEY_FILE|KES_ENDPOINT|SERVER))$/;

export function askSettings({ params }: { readonly params: Params }) {
  const declared = Object.entries(params.settings)
    .filter(([name]) => KEY_SOURCE.test(name))
    .map(([name, value]) => `${name}=${containsSecret(value) ? 'hidden' : value}`);
  return ask.command(['sh', '-c', INSPECT_PROGRAM, 'inspect-settings', declared.join('\n')], {
    reads: 'everything',
    parse: ({ exitCode, stdout }): Inspected | undefined => {
      const [currentKey = '', declaredKey = '', ...names] = stdout.trim().split('\n');
      return exitCode === 0 ? { currentKey, declaredKey, names } : undefined;
    },
  });
}

/** Returns true if a member still has its encryption key with the site's settings. */
export function keepsKey({ currentKey, declaredKey, names }: Inspected, { settings }: Params): boolean {
  const inline = settings.MINIO_KMS_SECRET_KEY;
  if (currentKey === 'none') return true;
  if (declaredKey !== 'none' || inline === undefined) return declaredKey === currentKey;
  // A plan does not know the value of a secret, so `checkSecretKey` compares it during the apply.
  if (containsSecret(inline)) return names.includes('MINIO_KMS_SECRET_KEY');
  return createHash('sha256').update(inline).digest('hex') === currentKey;
}
