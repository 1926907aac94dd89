import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import type { ExchangeRequest, ExchangeResponse, HostName } from '@rolecall/protocol';
import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { linesOf } from '../client/lines.ts';
import type { Target } from './host-resolver.ts';

export interface PluginHandlers {
  callback(message: unknown): Promise<object>;
  warn(text: DiagnosticText): void;
  inventory(): Promise<object>;
  resolve(target: Target): Promise<HostName>;
  exchange(host: HostName, request: ExchangeRequest, signal: AbortSignal): Promise<ExchangeResponse>;
}

type Message =
  | { readonly type: 'callback' | 'inventory' }
  | {
      readonly type: 'exchange';
      readonly target: Target & { readonly hasUser: boolean };
      readonly request: ExchangeRequest;
    };

const HANG_UP_MS = 2_000;

/** Serves Ansible's plugins. Requests and responses are JSON lines. The socket's directory must be private. */
export async function servePlugins(path: string, handlers: PluginHandlers): Promise<Disposable> {
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    sockets.add(socket.on('close', () => sockets.delete(socket)));
    // A broken socket means that its plugin has exited, so the error cannot be reported.
    serve(socket, handlers).catch(() => socket.destroy());
  });
  await once(server.listen(path), 'listening');
  return {
    [Symbol.dispose]() {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}

/** The connection plugin opens one socket per process, and closes it early if the task times out. */
async function serve(socket: Socket, handlers: PluginHandlers): Promise<void> {
  const closed = new AbortController();
  let hangUp: (() => Promise<unknown>) | undefined;
  socket.on('close', () => {
    closed.abort();
    // If this fails, the host hangs up after a timeout.
    hangUp?.().catch(() => undefined);
  });
  const answer = async (message: Message): Promise<object> => {
    if (message.type !== 'exchange')
      return message.type === 'callback' ? handlers.callback(message) : handlers.inventory();
    const host = await handlers.resolve(message.target);
    if (!message.target.hasUser)
      handlers.warn(diagnostic('runs_as_root', 'no remote user is set, so tasks run as root'));
    const { process, stdoutAt, stderrAt } = message.request;
    hangUp = () =>
      handlers.exchange(host, { process, stdoutAt, stderrAt, hangUp: true }, AbortSignal.timeout(HANG_UP_MS));
    const response = await handlers.exchange(host, message.request, closed.signal);
    if ('failure' in response) throw new Error(`${host}: ${response.failure}`);
    if (response.exitCode !== null) hangUp = undefined;
    return response;
  };
  for await (const line of linesOf(socket)) {
    const response = await answer(JSON.parse(line)).catch((error: Error) => ({ error: error.message }));
    socket.write(`${JSON.stringify(response)}\n`);
  }
}
