import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { dataFolder } from '@rolecall/controller/data-directory';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { readSavedText } from '@rolecall/protocol/saved-text';
import type { Context } from '../context.ts';
import { warn } from '../warn.ts';
import { selectedLogin } from './contexts.ts';
import { type KnownControllers, knownControllers } from './known-controllers.ts';

/** A controller's address and the token to authenticate with. */
export type Address = { readonly cluster?: KnownControllers } & (
  | { readonly by: 'socket'; readonly path: string; readonly token: string }
  | { readonly by: 'https'; readonly url: URL; readonly token: string; readonly ca: string | undefined }
);

export const describeAddress = (address: Address): string =>
  address.by === 'socket' ? address.path : address.url.origin;

/** Locates the controller from `--controller`, the environment, a saved login, or the local data directory, in that order. */
export function findController(context: Context): Address {
  const { options, environment } = context;
  const login = selectedLogin(context);
  if (login !== undefined) {
    const isDefault = (options.context ?? environment.ROLECALL_CONTEXT) === undefined;
    if (isDefault && existsSync(join(dataFolder(undefined, environment), 'control.sock')))
      warn(context, login.url, diagnostic('saved_login_used', "using the saved login, not this machine's controller"));
    const tokenFile = options.tokenFile ?? environment.ROLECALL_TOKEN_FILE;
    const token = tokenFile === undefined ? login.token : read(tokenFile).trim();
    const url = new URL(login.url);
    const ca = options.ca === undefined ? login.ca : read(options.ca);
    return { by: 'https', url, token, ca, cluster: knownControllers([url], ca, environment) };
  }
  const configured = options.controller ?? environment.ROLECALL_CONTROLLER;
  if (configured?.startsWith('https://')) return remote(configured, options, environment);
  if ((options.tokenFile ?? environment.ROLECALL_TOKEN_FILE) !== undefined)
    warn(
      context,
      '--token-file',
      diagnostic('token_ignored', 'ignoring the token file, and acting as the local admin'),
    );
  const data = dataFolder(options.data, environment);
  return local(configured ?? join(data, 'control.sock'), data);
}

/** Returns false if no controller is selected, and this machine has never had one. */
export function hasController(context: Context): boolean {
  const { options, environment } = context;
  const selected = options.controller ?? environment.ROLECALL_CONTROLLER ?? options.data ?? environment.ROLECALL_DATA;
  return (selected ?? selectedLogin(context)) !== undefined || existsSync(dataFolder(undefined, environment));
}

function remote(configured: string, options: Context['options'], environment: Context['environment']): Address {
  const tokenFile = options.tokenFile ?? environment.ROLECALL_TOKEN_FILE;
  if (tokenFile === undefined) {
    throw new ControllerError('no_token', `${configured} requires an operator token`, {
      hint: 'specify the token file with --token-file or ROLECALL_TOKEN_FILE',
    });
  }
  const caFile = options.ca ?? environment.ROLECALL_CA_FILE;
  const ca = caFile === undefined ? undefined : read(caFile);
  const [first = '', ...others] = configured.split(',');
  const url = parseUrl(first);
  const cluster = knownControllers([url, ...others.map(parseUrl)], ca, environment);
  return { by: 'https', url, token: read(tokenFile).trim(), ca, cluster };
}

function parseUrl(text: string): URL {
  const url = URL.parse(text);
  if (url?.protocol === 'https:') return url;
  throw new ControllerError('usage', `invalid controller address "${text}". Use https://HOST:PORT.`);
}

function local(path: string, data: string): Address {
  if (!existsSync(path)) {
    throw new ControllerError('no_controller', `no controller is running at ${path}`, {
      hint: 'start one with `controller install` (or `controller serve` to try it out), or select one with --controller. For the state of --ssh and --local, put --standalone before the command',
    });
  }
  const cluster = { urls: [], ca: () => read(join(data, 'ca', 'ca.crt')) };
  return { by: 'socket', path, token: read(join(data, 'operator.token')).trim(), cluster };
}

function read(path: string): string {
  try {
    return readSavedText(path);
  } catch (cause) {
    throw new ControllerError('unreadable', `cannot read ${path}`, { hint: (cause as Error).message, cause });
  }
}
