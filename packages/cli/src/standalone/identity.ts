import type { HostName, HostRow } from '@rolecall/protocol';
import type { Client } from '../client/client.ts';
import { HostFailure } from '../ssh/host-failure.ts';
import type { Machine } from './machines.ts';

/** A certificate must outlast the command. */
const MIN_VALIDITY_MS = 86_400_000;
const TOKEN_TTL_MS = 3_600_000;

/** The first line of session.sh. The last two fields are empty if the machine has no identity. */
export interface Hello {
  readonly machine: string;
  readonly hostId: string;
  readonly enrolledMachine: string;
}

/**
 * Returns an enrollment token, or undefined if the machine can use the identity that it has. That is preferred, because
 * its snapshots for rollbacks are encrypted with that identity's key.
 * @throws HostFailure if the identity belongs to another state or another host
 */
export async function tokenFor(
  client: Client,
  { name, labels }: Machine,
  record: HostRow | undefined,
  { machine, hostId, enrolledMachine }: Hello,
): Promise<{ readonly id: string; readonly token: string } | undefined> {
  if (hostId !== '' && machine === enrolledMachine) {
    const { host, superseded } = await client.call('enroll.identify', { hostId });
    // A second state would generate new secrets, and would not know what to remove.
    if (host === null)
      throw new HostFailure(
        'this host is managed from another state directory; select that with --data, or delete /etc/rolecall/agent.json on the host to start over',
      );
    if (host !== name) throw new HostFailure(`this machine is already managed as ${host}`);
    if (!superseded && record?.revoked === false && record.certificateEnd > Date.now() + MIN_VALIDITY_MS) {
      if (Object.keys(labels).length > 0) await client.call('hosts.label', { host, set: labels, remove: [] });
      return undefined;
    }
  }
  const request = { host: name as HostName, labels, ttlMs: TOKEN_TTL_MS, uses: 1 };
  const { id, line } = await client.call('enroll.create', request);
  return { id, token: /\/join\/(\S+)/.exec(line)?.[1] ?? '' };
}
