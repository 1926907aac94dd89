import { hostname } from 'node:os';
import { parseArgs } from 'node:util';
import { readSavedText } from '@rolecall/protocol/saved-text';
import { type EnrolResult, enrol } from '../connection/enroll/enroll.ts';
import { type ProxySettings, parseProxy, proxyInEnvironment } from '../connection/proxy/settings.ts';
import { AgentError, messageOf } from '../error.ts';
import { LAYOUT } from '../layout.ts';

const USAGE =
  'agent enroll --url https://HOST:PORT --ca FILE (--token-file FILE, or ROLECALL_TOKEN) [--pin sha256//BASE64] [--server-name NAME] [--unless-enrolled] [--force]';

const OPTIONS = {
  url: { type: 'string' },
  ca: { type: 'string' },
  'token-file': { type: 'string' },
  pin: { type: 'string' },
  'server-name': { type: 'string' },
  settings: { type: 'string', default: LAYOUT.settings },
  state: { type: 'string', default: LAYOUT.state },
  'unless-enrolled': { type: 'boolean', default: false },
  force: { type: 'boolean', default: false },
} as const;

/** `agent enroll …`: registers this host with a controller. The token is never passed as an argument. */
export async function enrolCommand(args: readonly string[]): Promise<void> {
  const { values } = parse(args);
  const { url, ca } = values;
  if (url === undefined || ca === undefined) throw new AgentError('usage', `usage: ${USAGE}`);
  const result = await enrol({
    controller: { url, ca: read(ca), pin: values.pin, serverName: values['server-name'], proxy: usableProxy() },
    token: tokenFrom(values['token-file']),
    hostname: hostname(),
    settingsFolder: values.settings,
    stateFolder: values.state,
    unlessEnrolled: values['unless-enrolled'],
    force: values.force,
  });
  process.stdout.write(`${result.host} ${RESULT_MESSAGES[result.is]}\n`);
}

const RESULT_MESSAGES: Readonly<Record<EnrolResult['is'], string>> = {
  enrolled: 'is enrolled',
  kept: 'is already enrolled with this token; nothing changed',
  'enrolled before': 'is already enrolled; nothing changed',
};

/** Returns the proxy in the environment. curl supports more kinds, and the controller may be reachable without them. */
function usableProxy(): ProxySettings | undefined {
  const proxy = proxyInEnvironment(process.env);
  try {
    for (const url of [proxy?.https_proxy, proxy?.http_proxy]) if (url !== undefined) parseProxy(url);
    return proxy;
  } catch (error) {
    process.stderr.write(`warning: ${messageOf(error)}; the agent will connect directly\n`);
    return undefined;
  }
}

function parse(args: readonly string[]) {
  try {
    return parseArgs({ args: [...args], options: OPTIONS, strict: true });
  } catch (cause) {
    throw new AgentError('usage', `${messageOf(cause)}; usage: ${USAGE}`, { cause });
  }
}

function tokenFrom(file: string | undefined): string {
  const token = (file === undefined ? process.env.ROLECALL_TOKEN : read(file))?.trim();
  if (token !== undefined && token !== '') return token;
  throw new AgentError('usage', `missing token: pass --token-file or set ROLECALL_TOKEN; usage: ${USAGE}`);
}

function read(path: string): string {
  try {
    return readSavedText(path);
  } catch (cause) {
    throw new AgentError('usage', `cannot read ${path}: ${messageOf(cause)}`, { cause });
  }
}
