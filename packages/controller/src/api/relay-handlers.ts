import { randomBytes, X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import type { Input, Output } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { hashOfToken } from '../agents/enroll/tokens.ts';
import { relayNamed } from '../agents/relays/credentials.ts';
import { JOIN_PREFIX, type JoinToken } from '../agents/relays/messages.ts';
import type { Handlers } from '../contract/handler.ts';
import { hostnameOf } from '../pki/ca/issue.ts';
import { recordAuditEntry } from '../store/access/audit.ts';
import { commit } from '../store/core/commit.ts';
import { countRelayHosts, listRelays, putRelay, revokeRelay, type StoredRelay } from '../store/hosts/relays.ts';
import type { Parts } from './parts.ts';

const TOKEN_TTL_MS = 86_400_000;
const MAX_RELAYS = 1_000;

/** API methods for relays. */
export const relayHandlers = (parts: Parts): Handlers<'relays.add' | 'relays.list' | 'relays.revoke'> => ({
  'relays.add': (input, { operator }) => addRelay(parts, input, operator),
  'relays.list': async () => {
    const enrolled = new Map((await countRelayHosts(parts.database)).map(({ relay, hosts }) => [relay, hosts]));
    return (await listRelays(parts.database)).map((relay) => {
      const { name, url } = relay;
      const version = parts.relays.versionOf(name) ?? null;
      const hosts = { hosts: enrolled.get(name) ?? 0, connectedHosts: parts.hub.countVia(name) };
      return { name, url, state: stateOf(relay, version !== null), version, ...hosts };
    });
  },
  'relays.revoke': async ({ name }, { operator }) => {
    const relay = await relayNamed(parts.database, name);
    await commit(
      parts.database,
      revokeRelay(name),
      recordAuditEntry({ operator, verb: 'relays.revoke', subject: name }),
    );
    parts.relays.drop(relay, 'the relay was revoked');
    return {};
  },
});

function stateOf({ revoked, pin }: StoredRelay, isConnected: boolean): Output<'relays.list'>[number]['state'] {
  if (revoked !== null) return 'revoked';
  if (pin === null) return 'pending';
  return isConnected ? 'connected' : 'offline';
}

async function addRelay(
  parts: Parts,
  { name, url, replace }: Input<'relays.add'>,
  operator: string,
): Promise<Output<'relays.add'>> {
  const { database, relays, hostCa } = parts;
  const all = await listRelays(database);
  const previous = all.find((relay) => relay.name === name);
  const others = all.filter((relay) => relay !== previous);
  if (previous !== undefined && !replace) {
    const hint = 'To hand its hosts to a new machine, add --replace.';
    throw new ControllerError('name_taken', `a relay named ${name} already exists.`, { hint });
  }
  if (others.length >= MAX_RELAYS) throw new ControllerError('usage', `there can be at most ${MAX_RELAYS} relays.`);
  await checkAddress(parts, url, others);
  const secret = randomBytes(32).toString('base64url');
  const expires = Date.now() + TOKEN_TTL_MS;
  await commit(
    database,
    revokeRelay(name),
    putRelay({ name, url, tokenHash: hashOfToken(secret), tokenExpires: expires }),
    recordAuditEntry({ operator, verb: 'relays.add', subject: `${name} at ${url}` }),
  );
  if (previous !== undefined) relays.drop(previous, 'the relay was replaced');
  const controllers = relays.addresses.length > 0 ? [...relays.addresses] : [parts.url];
  const token: JoinToken = { controllers, ca: hostCa.certificate, secret };
  return { token: JOIN_PREFIX + Buffer.from(JSON.stringify(token)).toString('base64url'), expires };
}

/** A certificate does not name a port, so a relay could impersonate any server with the same host name. */
async function checkAddress({ hostCa, relays }: Parts, url: string, others: readonly StoredRelay[]): Promise<void> {
  if (!URL.canParse(url) || new URL(url).port === '0')
    throw new ControllerError('usage', `invalid address "${url}". Use https://HOST:PORT.`);
  const host = hostnameOf(url);
  const server = new X509Certificate((await hostCa.serverIdentity([])).certificate);
  const isOwnName = (isIP(host) === 0 ? server.checkHost(host) : server.checkIP(host)) !== undefined;
  const rival = others.find((relay) => relay.revoked === null && hostnameOf(relay.url) === host);
  if (!isOwnName && rival === undefined && !relays.addresses.map(hostnameOf).includes(host)) return;
  throw new ControllerError(
    'usage',
    `${host} is the address of ${rival ? `the relay ${rival.name}` : 'a controller'}.`,
    {
      hint: 'Give each relay its own DNS name or IP address.',
    },
  );
}
