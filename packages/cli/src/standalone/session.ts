import { createReadStream, statSync } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import type { HostName, HostRow } from '@rolecall/protocol';
import type { Client } from '../client/client.ts';
import { HostFailure } from '../ssh/host-failure.ts';
import { type RootShell, startAsRoot } from '../ssh/root-shell.ts';
import { runAsRoot, type SshLogin } from '../ssh/run-as-root.ts';
import type { StandaloneController } from './controller.ts';
import { tokenFor } from './identity.ts';
import type { Machine } from './machines.ts';
import { relay } from './relay.ts';

/** Allows for uploading 30 MB over a slow connection. */
const START_TIMEOUT_MS = 900_000;
const LOGIN_TIMEOUT_MS = 30_000;
const POLL_MS = 100;

/** State that all hosts of one command share. */
export interface SessionOptions {
  readonly controller: StandaloneController;
  readonly client: Client;
  /** `keep` leaves the agent's files and state on a new host. `image` requires a new host, and leaves nothing. */
  readonly mode: 'keep' | 'visit' | 'image';
}

export type Session = Pick<RootShell, 'ended' | 'close'>;

/**
 * Starts an agent on a machine, and resolves once it has sent its facts.
 * @throws HostFailure
 */
export async function openSession(options: SessionOptions, machine: Machine): Promise<Session> {
  const { controller, client, mode } = options;
  const { login } = machine;
  if ('unsupported' in login) throw new HostFailure(login.unsupported);
  const host = machine.name as HostName;
  const record = (await client.call('hosts.list', {})).find(({ name }) => name === host);
  const { script, files } = await controller.session();
  const shell = await startAsRoot(login, script);
  const timer = setTimeout(() => shell.kill('the agent did not connect in time'), START_TIMEOUT_MS);
  let tokenId: string | undefined;
  try {
    const token = await greet(options, machine, record, await shell.readLine());
    tokenId = token?.id;
    shell.stdin.write(`${mode} ${token?.token ?? ''}\n`);
    await upload(shell, files);
    let isUp = false;
    const canLogIn = loginCheck(login);
    const since = Date.now();
    await relay({ readable: shell.stdout, writable: shell.stdin }, controller.port, async () => !isUp || canLogIn());
    await untilReported(client, host, since, shell);
    isUp = true;
    const isVisit = mode !== 'keep' && token !== undefined && record?.revoked !== false;
    return {
      ended: shell.ended,
      async close() {
        await shell.close();
        if (isVisit) await client.call('hosts.revoke', { host });
      },
    };
  } catch (error) {
    await shell.close().catch(() => {});
    throw error;
  } finally {
    clearTimeout(timer);
    if (tokenId !== undefined) await client.call('enroll.revoke', { id: tokenId });
  }
}

function greet(
  { client, mode }: SessionOptions,
  target: Machine,
  record: HostRow | undefined,
  line: string,
): ReturnType<typeof tokenFor> {
  const [word, machine = '', hostId = '', enrolledMachine = ''] = line.split(' ');
  if (word !== 'hello') throw new HostFailure('the session script did not run; check the sudo rules');
  if (mode === 'image' && hostId !== '')
    throw new HostFailure('--image needs a machine that Rolecall does not manage yet');
  return tokenFor(client, target, record, { machine, hostId, enrolledMachine });
}

async function upload(shell: RootShell, files: ReadonlyMap<string, string>): Promise<void> {
  for (let line = await shell.readLine(); line !== 'tunnel'; line = await shell.readLine()) {
    const path = files.get(line.replace(/^fetch /, ''));
    if (path === undefined) throw new HostFailure(`unexpected output from the host: ${line.slice(0, 200)}`);
    shell.stdin.write(`${statSync(path).size}\n`);
    // If the host stops reading, the next line reports why.
    await pipeline(createReadStream(path), shell.stdin, { end: false }).catch(() => {});
  }
}

async function untilReported(client: Client, host: HostName, since: number, shell: RootShell): Promise<void> {
  for (;;) {
    const reported = await client.call('facts.get', { host }).catch((error: { readonly code?: string }) => {
      if (error.code !== 'no_facts' && error.code !== 'not_found') throw error;
    });
    if (reported && reported.at >= since) return;
    const failure = await Promise.race([shell.ended, sleep(POLL_MS)]);
    if (failure !== undefined) throw failure;
  }
}

/**
 * After a firewall or sshd change, the agent undoes the change unless it can reconnect. The open SSH connection would
 * survive a lockout, so the tunnel admits a new connection only if a new login works too.
 */
function loginCheck(login: SshLogin): () => Promise<boolean> {
  const fresh = { ...login, args: ['-o', 'ControlPath=none', ...login.args] };
  return async () => {
    if (login.destination === null) return true;
    return runAsRoot(fresh, ':', LOGIN_TIMEOUT_MS).then(
      () => true,
      () => false,
    );
  };
}
