import { ControllerError } from '@rolecall/protocol/controller-error';
import { connect } from '../client/client.ts';
import { readContexts, writeContexts } from '../client/contexts.ts';
import { serverIdentity } from '../client/server-identity.ts';
import { confirm } from '../confirm.ts';
import type { Context } from '../context.ts';
import type { Define } from '../define.ts';
import { EXIT } from '../exit.ts';
import { askPassword, readPasswordFile } from '../ssh/read-password.ts';

interface Options {
  readonly name?: string;
  readonly fingerprint?: string;
  readonly tokenFile?: string;
}

const DEFAULT_PORT = 7443;

/** `controller login URL`: checks a controller and a token, and saves them as the current context. */
export const define: Define = (command, context) => {
  command
    .argument('<url>', `the controller's address, such as https://controller.example.net:${DEFAULT_PORT}`)
    .option('--name <name>', "the context's name (default: the controller's host name)")
    .option('--fingerprint <hash>', 'trust the controller only if it has this fingerprint, instead of asking')
    .option('--token-file <file>', 'read the token from a file, instead of asking')
    .action(async (url: string, options: Options) => {
      process.exitCode = await login(context, parseUrl(url), options);
    });
};

function parseUrl(text: string): URL {
  const url = URL.parse(text.includes('://') ? text : `https://${text}${/:\d+$/.test(text) ? '' : `:${DEFAULT_PORT}`}`);
  if (url?.protocol === 'https:' && url.href === `${url.origin}/`) return url;
  throw new ControllerError('usage', `Invalid address "${text}". Use https://HOST:PORT.`);
}

async function login(context: Context, url: URL, options: Options): Promise<number> {
  const { environment, stderr, stdout } = context;
  const { fingerprint, ca } = await serverIdentity(url);
  stderr.write(`${url.origin} has the fingerprint ${fingerprint}\n`);
  if (options.fingerprint !== undefined && options.fingerprint !== fingerprint) {
    throw new ControllerError('wrong_fingerprint', `expected the fingerprint ${options.fingerprint}`, {
      hint: 'the token was not sent; check the address, and whether a proxy intercepts TLS',
    });
  }
  const question = 'Does "controller contexts fingerprint" print the same on the controller?';
  if (options.fingerprint === undefined && ca !== undefined && !(await confirm(question, context, 'login')))
    return EXIT.refused;
  const file = options.tokenFile ?? context.options.token ?? environment.ROLECALL_TOKEN_FILE;
  const token = (
    file === undefined ? await askPassword('Token: ', 'login without --token-file', context) : readPasswordFile(file)
  ).trim();
  await connect({ by: 'https', url, token, ca }).call('status', {});
  const name = options.name ?? url.hostname;
  const saved = { url: url.origin, token, ...(ca === undefined ? {} : { ca }) };
  writeContexts(environment, { current: name, contexts: { ...readContexts(environment).contexts, [name]: saved } });
  stdout.write(`logged in; the current context is ${name}\n`);
  const override = ['ROLECALL_CONTEXT', 'ROLECALL_CONTROLLER', 'ROLECALL_DATA'].find((key) => key in environment);
  if (override !== undefined) stderr.write(`warning: ${override} is set, and takes precedence over it\n`);
  return EXIT.fine;
}
