import { text } from 'node:stream/consumers';
import type { Context } from './context.ts';

/** Whether `secret` is a whole value in `yaml`. The role cannot write a secret with a double quote or a backslash. */
export function containsValue(yaml: string, secret: string): boolean {
  if (/["\\]/.test(secret)) return false;
  const literal = secret.replace(/[$()*+.?[\]^{|}]/g, '\\$&');
  return new RegExp(`:\\s+["']?${literal}["']?\\s*(?:[,}#]|$)`, 'm').test(yaml);
}

/** Checks that the cassandra.yaml on standard input contains the values of all the variables SECRET_*. */
export async function hasSecrets({ streams }: Context): Promise<boolean> {
  const yaml = await text(streams.stdin());
  return Object.entries(process.env).every(
    ([name, value = '']) => !name.startsWith('SECRET_') || containsValue(yaml, value),
  );
}
