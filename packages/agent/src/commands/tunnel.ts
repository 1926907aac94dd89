import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { type ClientHttp2Session, connect } from 'node:http2';
import { createServer } from 'node:net';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { KEEP_PING, socketFor } from '@rolecall/protocol/socket-pair';
import { enrol } from '../connection/enroll/enroll.ts';
import { proxyFileText, proxyInEnvironment } from '../connection/proxy/settings.ts';
import { AgentError, codeOf } from '../error.ts';
import { LAYOUT, SESSION, TUNNEL_URL } from '../layout.ts';
import { readJournal } from '../state/journal/open.ts';

/** The CLI pings more often than this. Silence means that its network is gone, which sshd may not notice for hours. */
const SILENCE_MS = 180_000;
const STOP_MS = 10_000;

/**
 * `agent tunnel keep|renew|enroll`: runs an agent until stdin closes, and carries its connections over stdin and stdout as HTTP/2
 * streams. Unlike SSH port forwarding, this also works on hardened hosts. Enrolls first if ROLECALL_TOKEN is set.
 * With `renew`, the host keeps its sealing key.
 */
export async function tunnel([action]: readonly string[]): Promise<void> {
  const { ROLECALL_TOKEN: token, ...environment } = process.env;
  const pipes = await socketFor(process.stdin, process.stdout, SESSION.folder);
  const session = connect('http://controller', { createConnection: () => pipes });
  const silence = setTimeout(() => session.destroy(), SILENCE_MS);
  let isInUse = false;
  session
    .on('error', () => {})
    .on('ping', (payload: Buffer) => {
      silence.refresh();
      isInUse ||= payload.toString() === KEEP_PING;
    });
  const closed = new Promise<'closed'>((resolve) => session.once('close', () => resolve('closed')));
  let agent: ChildProcess | undefined;
  try {
    await listen(session);
    if (token) {
      const controller = { url: TUNNEL_URL, ca: readFileSync(SESSION.ca, 'utf8') };
      const folders = { settingsFolder: LAYOUT.settings, stateFolder: LAYOUT.state };
      await enrol({
        controller,
        token,
        hostname: hostname(),
        ...folders,
        force: true,
        keepSealingKey: action === 'renew',
      });
    }
    const proxy = proxyInEnvironment(environment);
    if (proxy !== undefined) writeFileSync(SESSION.proxy, proxyFileText(proxy), { mode: 0o600 });
    agent = spawn(process.execPath, [process.argv[1] ?? '', 'run'], {
      detached: true,
      stdio: ['ignore', 2, 2],
      env: environment,
    });
    if ((await Promise.race([closed, once(agent, 'exit')])) !== 'closed')
      throw new AgentError('agent_exited', 'the agent exited unexpectedly');
  } finally {
    await stop(agent);
    // The caller prints any error first. stdin and the listener would keep the process alive.
    setTimeout(() => process.exit(), 50);
    if (!isInUse && !hasApplied()) writeFileSync(SESSION.unused, '');
  }
}

/** The CLI may have been killed before it could tell this host to keep its identity. */
function hasApplied(): boolean {
  const { active, finished, ledger } = readJournal(join(LAYOUT.state, 'journal')).state;
  return active.length + finished.length + Object.keys(ledger.instances).length > 0;
}

async function listen(session: ClientHttp2Session): Promise<void> {
  const server = createServer((socket) => {
    if (session.destroyed || session.closed) return void socket.destroy();
    const stream = session.request({ ':method': 'CONNECT', ':authority': 'controller' });
    socket.on('error', () => {}).on('close', () => stream.close());
    stream.on('error', () => socket.destroy()).on('close', () => socket.end());
    socket.pipe(stream).pipe(socket);
  });
  const { port, hostname: address } = new URL(TUNNEL_URL);
  await once(server.listen(Number(port), address), 'listening');
}

/** Stops the agent and its helpers, such as the hardware scan. Commands have their own units, and keep running. */
async function stop(agent: ChildProcess | undefined): Promise<void> {
  if (agent?.pid === undefined) return;
  if (agent.exitCode === null && agent.signalCode === null) {
    const timer = setTimeout(() => agent.kill('SIGKILL'), STOP_MS);
    agent.kill();
    await once(agent, 'exit');
    clearTimeout(timer);
  }
  try {
    process.kill(-agent.pid, 'SIGKILL');
  } catch (error) {
    if (codeOf(error) !== 'ESRCH') throw error;
  }
}
