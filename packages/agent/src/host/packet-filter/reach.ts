import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

/** Long enough for TCP to repeat its first packet twice. */
const ATTEMPT_MS = 4_000;
const RETRY_MS = 500;

/**
 * A rule for new connections lets the first packet pass and drops the rest, so this waits for a reaction to some data.
 * A proxy answers these bytes, and a TLS server hangs up.
 */
function attempt({ host, port }: Endpoint): Promise<string | undefined> {
  return new Promise((resolve) => {
    let address: string | undefined;
    const socket = connect({ host, port }, () => {
      address = socket.remoteAddress;
      socket.write('HEAD / HTTP/1.0\r\n\r\n');
    });
    const end = (result: string | undefined): void => {
      clearTimeout(timer);
      socket.destroy();
      resolve(result);
    };
    const timer = setTimeout(end, ATTEMPT_MS, undefined);
    for (const event of ['data', 'end', 'error']) socket.on(event, () => end(address));
  });
}

/** Tries to open a new connection for about `withinMs`, and at least once. Returns the address that answered. */
export async function reach(endpoint: Endpoint, withinMs: number): Promise<string | undefined> {
  const deadline = performance.now() + withinMs;
  for (;;) {
    const address = await attempt(endpoint);
    if (address !== undefined || performance.now() >= deadline) return address;
    await sleep(RETRY_MS);
  }
}
