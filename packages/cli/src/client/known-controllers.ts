import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { controllerUrlsIn } from '@rolecall/protocol/standby';
import type { Context } from '../context.ts';

/** The other controllers of a cluster. */
export interface KnownControllers {
  readonly urls: readonly string[];
  /** Returns the CA that their certificates must come from. */
  readonly ca: () => string | undefined;
  /** Saves the list that a controller sent, for later commands. */
  readonly remember?: (urls: readonly string[]) => void;
}

/** Returns the configured controllers, and the addresses that earlier commands learned from them. */
export function knownControllers(
  configured: readonly [URL, ...URL[]],
  ca: string | undefined,
  environment: Context['environment'],
): KnownControllers {
  const cache = environment.XDG_CACHE_HOME || join(homedir(), '.cache');
  const file = join(cache, 'rolecall', 'controllers', configured[0].host);
  // Without the cluster's own CA, the next owner of an outdated name could present a valid certificate.
  if (ca === undefined) return { urls: configured.map(({ origin }) => origin), ca: () => ca };
  let saved = readList(file);
  return {
    urls: [...configured.map(({ origin }) => origin), ...controllerUrlsIn(saved)],
    ca: () => ca,
    remember(urls) {
      if (urls.join(',') === saved) return;
      saved = urls.join(',');
      writeList(file, saved);
    },
  };
}

function readList(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return '';
  }
}

function writeList(file: string, list: string): void {
  try {
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
    writeFileSync(`${file}.${process.pid}`, list);
    renameSync(`${file}.${process.pid}`, file);
  } catch {
    // This is only a cache, and a read-only home directory must not fail a command.
  }
}
