import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer, type RequestListener, type Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Client, connect } from './client.ts';
import { Watchdog } from './watchdog.ts';

const { jest } = import.meta;

describe('a client whose controller has frozen', () => {
  let folder: string;
  let server: Server;
  afterEach(() => {
    server.close().closeAllConnections();
    rmSync(folder, { recursive: true });
  });

  async function clientOf(listener: RequestListener): Promise<Client> {
    folder = mkdtempSync(join(tmpdir(), 'watchdog-'));
    const path = join(folder, 'control.sock');
    server = createServer(listener).listen(path);
    await once(server, 'listening');
    return connect({ by: 'socket', path, token: 'token' }, 2_000);
  }

  test('gives up on a call', async () => {
    const client = await clientOf(() => {});
    await expect(client.call('status', {})).rejects.toThrow('has not responded for 2 s');
  });

  test('gives up in the middle of an answer', async () => {
    const client = await clientOf((request, response) => request.method === 'POST' && response.write('{'));
    await expect(client.call('status', {})).rejects.toThrow('has not responded for 2 s');
  });
});

test('a call may take any time while the controller answers probes', async () => {
  jest.useFakeTimers();
  try {
    const watchdog = new Watchdog({ probe: async () => {}, timeoutMs: 30_000, timeoutError: () => new Error() });
    const answer = watchdog.wait(new Promise((resolve) => setTimeout(resolve, 600_000, 'done')));
    await jest.advanceTimersByTimeAsync(600_000);
    expect([await answer, watchdog.signal.aborted]).toEqual(['done', false]);
  } finally {
    jest.useRealTimers();
  }
});
