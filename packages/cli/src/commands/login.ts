import { ControllerError } from '@rolecall/protocol/controller-error';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { browserLogin, signInOrigin } from '../client/browser-login.ts';
import { ciLogin } from '../client/ci-login.ts';
import { connect } from '../client/client.ts';
import { readContexts, writeContexts } from '../client/contexts.ts';
import { serverIdentity } from '../client/server-identity.ts';
import { confirm } from '../confirm.ts';
import type { Context } from '../context.ts';
import type { Define } from '../define.ts';
import { EXIT } from '../exit.ts';
import { openBrowser } from '../open-browser.ts';
import { askPassword, readPasswordFile } from '../ssh/read-password.ts';
import { warn } from '../warn.ts';

interface Options {
  readonly name?: string;
  readonly fingerprint?: string;
  readonly tokenFile?: string;
  readonly withToken?: boolean;
  readonly ci?: boolean;
  readonly open: boolean;
}

const DEFAULT_PORT = 7443;

/** `controller login URL`: verifies a controller, signs in, and saves the result as the current context. */
export const define: Define = (command, context) => {
  command
    .argument('<url>', `the controller's address, such as https://controller.example.net:${DEFAULT_PORT}`)
    .option('--name <name>', "the context's name (default: the controller's host name)")
    .option('--fingerprint <hash>', 'trust the controller only if it has this fingerprint, instead of asking')
    .option('--token-file <file>', 'read the token from a file, instead of asking')
    .option('--with-token', 'ask for a token, even if the controller offers OpenID')
    .option('--ci', 'sign in with the OpenID Connect token of a GitHub Actions or GitLab CI job')
    .option('--no-open', 'print the sign-in link without opening a browser')
    .action(async (url: string, options: Options) => {
      process.exitCode = await login(context, parseUrl(url), options);
    });
};

function parseUrl(text: string): URL {
  const url = URL.parse(text.includes('://') ? text : `https://${text}${/:\d+$/.test(text) ? '' : `:${DEFAULT_PORT}`}`);
  if (url?.protocol === 'https:' && url.href === `${url.origin}/`) return url;
  throw new ControllerError('usage', `invalid address "${text}". Use https://HOST:PORT.`);
}

async function login(context: Context, url: URL, options: Options): Promise<number> {
  const { environment, stderr, stdout } = context;
  const name = options.name ?? url.hostname;
  const taken = Object.entries(readContexts(environment).contexts).find(([other]) => other === name)?.[1].url;
  if (options.name === undefined && taken !== undefined && taken !== url.origin)
    throw new ControllerError('usage', `the context ${name} is for ${taken}. Choose a name with --name.`);
  const { fingerprint, ca } = await serverIdentity(url);
  stderr.write(`${url.origin} has the fingerprint ${fingerprint}\n`);
  if (options.fingerprint !== undefined && options.fingerprint !== fingerprint) {
    throw new ControllerError('wrong_fingerprint', `expected the fingerprint ${options.fingerprint}`, {
      hint:
        ca === undefined
          ? 'the token was not sent; this address has a publicly trusted certificate, so it needs no --fingerprint'
          : 'the token was not sent; check the address, and whether a proxy intercepts TLS',
    });
  }
  const question = 'Does "controller contexts fingerprint" print the same on the controller?';
  if (options.fingerprint === undefined && ca !== undefined && !(await confirm(question, context, 'login')))
    return EXIT.refused;
  const token = (await obtainToken(context, { url, ca }, options)).trim();
  await connect({ by: 'https', url, token, ca }).call('status', {});
  const saved = { url: url.origin, token, ...(ca === undefined ? {} : { ca }) };
  writeContexts(environment, { current: name, contexts: { ...readContexts(environment).contexts, [name]: saved } });
  stdout.write(`logged in; the current context is ${name}\n`);
  const override = ['ROLECALL_CONTEXT', 'ROLECALL_CONTROLLER', 'ROLECALL_DATA'].find((key) => key in environment);
  if (override !== undefined)
    warn(context, name, diagnostic('login_overridden', `${override} is set, and takes precedence over this context`));
  return EXIT.success;
}

async function obtainToken(
  context: Context,
  server: { readonly url: URL; readonly ca: string | undefined },
  options: Options,
): Promise<string> {
  if (options.ci === true) return ciLogin(server, context.environment);
  const file = options.tokenFile ?? context.options.tokenFile ?? context.environment.ROLECALL_TOKEN_FILE;
  if (file !== undefined) return readPasswordFile(file);
  // In a script, fail at once instead of waiting for a browser.
  const isUnattended = options.open && process.stdin.isTTY !== true;
  const origin = options.withToken || isUnattended ? undefined : await signInOrigin(server);
  if (origin === undefined) return askPassword('Token: ', 'login without --token-file', context);
  return browserLogin(server, origin, (link, checkCode) => {
    context.stderr.write(
      `Sign in with a browser on this machine, or use --with-token:\n${link}\nThe page must show ${checkCode}.\n`,
    );
    if (options.open) openBrowser(link);
  });
}
