import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Context } from '../context.ts';

/** A controller that `controller login` has saved. `ca` is omitted if its certificate is publicly trusted. */
export interface SavedLogin {
  readonly url: string;
  readonly token: string;
  readonly ca?: string;
}

export interface SavedContexts {
  readonly current?: string | undefined;
  readonly contexts: Readonly<Record<string, SavedLogin>>;
}

type Environment = Context['environment'];

const fileOf = (environment: Environment): string =>
  join(environment.XDG_CONFIG_HOME || join(homedir(), '.config'), 'rolecall', 'contexts.json');

export function readContexts(environment: Environment): SavedContexts {
  const file = fileOf(environment);
  if (!existsSync(file)) return { contexts: {} };
  try {
    const saved: SavedContexts = JSON.parse(readFileSync(file, 'utf8'));
    if (Object.values(saved.contexts).every(({ url, token }) => URL.canParse(url) && token)) return saved;
    throw new Error('a context has no valid url or token');
  } catch (cause) {
    throw new ControllerError('unreadable', `cannot read ${file}: ${(cause as Error).message}`, {
      hint: 'delete the file, and run controller login again',
      cause,
    });
  }
}

export function writeContexts(environment: Environment, contexts: SavedContexts): void {
  const file = fileOf(environment);
  mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
  const draft = `${file}.${process.pid}`;
  writeFileSync(draft, `${JSON.stringify(contexts, null, 2)}\n`, { mode: 0o600, flush: true });
  renameSync(draft, file);
}

/** @throws ControllerError `usage` if there is no such context */
export function loginNamed({ contexts }: SavedContexts, name: string): SavedLogin {
  const login = Object.hasOwn(contexts, name) ? contexts[name] : undefined;
  if (login !== undefined) return login;
  throw new ControllerError('usage', `unknown context ${name}`, { hint: 'list them with: controller contexts' });
}

/** Returns the saved login to use, if any. Options take precedence over the environment, and that over the default. */
export function selectedLogin({ options, environment }: Context): SavedLogin | undefined {
  const hasAddress = (options.controller ?? options.data) !== undefined;
  if (hasAddress && options.context !== undefined)
    throw new ControllerError('usage', '--context cannot be combined with --controller or --data');
  if (hasAddress) return undefined;
  const name = options.context ?? environment.ROLECALL_CONTEXT;
  if (name === undefined && (environment.ROLECALL_CONTROLLER ?? environment.ROLECALL_DATA) !== undefined)
    return undefined;
  const saved = readContexts(environment);
  const selected = name ?? saved.current;
  return selected === undefined ? undefined : loginNamed(saved, selected);
}
