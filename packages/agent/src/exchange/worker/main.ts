// Runs Ansible's processes on a host. The controller sends this program on demand, so it is not part of the agent.
import { rmSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { FilterGuard } from '../../host/packet-filter/guard.ts';
import { Processes } from './processes.ts';

const IDLE_MS = 60_000;

// Older agents do not pass their controller's address.
const [, , path = '', host, port] = process.argv;
const optOut = 'set the variable rolecall_may_disconnect';
const processes = new Processes(
  host === undefined ? undefined : new FilterGuard({ controller: () => ({ host, port: Number(port) }), optOut }),
);

const server = createServer({ allowHalfOpen: true }, (socket) => {
  idle.refresh();
  const chunks: Buffer[] = [];
  socket.setTimeout(IDLE_MS, () => socket.destroy());
  // The agent may restart at any time. The caller then repeats its request.
  socket.on('error', () => socket.destroy());
  socket.on('data', (chunk: Buffer) => chunks.push(chunk));
  socket.on('end', async () => {
    try {
      socket.end(JSON.stringify(await processes.exchange(JSON.parse(Buffer.concat(chunks).toString()))));
    } catch (error) {
      const { message, hint } = error as Error & { readonly hint?: string };
      socket.end(JSON.stringify({ failure: [message, hint].filter(Boolean).join('. ').slice(0, 2_000) }));
    }
  });
});

const idle = setInterval(() => processes.isEmpty && server.close(() => process.exit()), IDLE_MS);

// Replace the socket of a worker that was killed, but not that of a running one.
connect(path)
  .on('connect', () => process.exit())
  .on('error', () => {
    rmSync(path, { force: true });
    server.listen(path);
  });
