import { randomUUID } from 'node:crypto';
import type { HostId, HostName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { Mutex } from '../../mutex.ts';
import type { HostCa } from '../../pki/ca/host-ca.ts';
import { describeRoute } from '../../pki/ca/identify.ts';
import { recordAuditEntry } from '../../store/access/audit.ts';
import { recordEnrollResponse, spendToken, storedEnrollResponse } from '../../store/access/tokens.ts';
import { appliedOn } from '../../store/applied/applied.ts';
import type { Audit } from '../../store/audit-log/audit.ts';
import { commit, decideWrites } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { automaticHosts, hasPolicy, setHostPolicy } from '../../store/hosts/host-policies.ts';
import { enrolHost, findHost, setLabels } from '../../store/hosts/hosts.ts';
import { bindHostToRelay } from '../../store/hosts/relays.ts';
import { checkProof, claimedName, type EnrolRequest, keyHash } from './request.ts';
import { lookUpToken, openToken, refused, unknownToken } from './tokens.ts';

export interface ExchangeParts {
  readonly database: Database;
  readonly hostCa: HostCa;
  readonly audit: Audit;
  /** The relay that forwarded the request, or null if it came directly. */
  readonly relay: string | null;
  /** Called when a host gets a new identity, to close any connection that uses the old one. */
  readonly superseded: (host: HostName) => void;
}

/** The response to a successful enrollment. */
export interface EnrolAnswer {
  readonly hostId: HostId;
  readonly host: HostName;
  readonly certificate: string;
  readonly ca: string;
}

/**
 * Enrolls a host in a single transaction, so that only one of several concurrent requests can consume a single-use
 * token. Repeating a request with the same token and keys returns the same response, so retries are safe.
 * @throws ControllerError with a one-line message for the host's console
 */
export async function enrol(parts: ExchangeParts, request: EnrolRequest): Promise<EnrolAnswer> {
  const { hostCa, audit, database, superseded } = parts;
  // Check the token first, so that an unknown token counts as a guess and triggers no expensive work.
  if ((await lookUpToken(database, request.token)) === undefined) throw unknownToken();
  checkProof(request);
  try {
    const previous = await previousResponse(database, request);
    if (previous !== undefined) return previous;
    await openToken(database, request.token);
    // Signing is asynchronous, so it happens before the commit. A certificate that is never recorded is useless.
    const hostId = randomUUID() as HostId;
    const issued = await hostCa.issueFor(hostId, request.publicKey);
    if (issued === undefined) throw new ControllerError('bad_enrolment', 'the host did not send a P-256 public key');
    const certificate = { pem: issued.pem, serial: issued.serial, notAfter: issued.notAfter };
    const response = await recording.run(() => record(parts, request, hostId, certificate));
    // If a concurrent duplicate won the race, the host may already be connected with that identity. Leave it alone.
    if (response.hostId === hostId) superseded(response.host);
    return response;
  } catch (error) {
    const { id } = (await lookUpToken(database, request.token)) ?? {};
    const subject = `token ${id}: ${error instanceof Error ? error.message : 'failed'}`;
    await audit.record({ operator: `host ${request.hostname}`, verb: 'enrol.refused', subject });
    throw error;
  }
}

const recording = new Mutex();

/** Records the enrollment. Hold `recording`, so that no other request takes the token or the name before the commit. */
async function record(
  { database, hostCa, relay }: ExchangeParts,
  request: EnrolRequest,
  hostId: HostId,
  issued: { readonly pem: string; readonly serial: string; readonly notAfter: number },
): Promise<EnrolAnswer> {
  const previous = await previousResponse(database, request);
  if (previous !== undefined) return previous;
  const token = await openToken(database, request.token);
  if (token.usesLeft === 0) throw refused('used_token', 'this token has no uses left');
  if (token.relay !== relay)
    throw refused('bad_enrolment', `this token is for hosts that connect ${describeRoute(token.relay)}`);
  const host = token.host ?? freeName(database, request.hostname);
  if (token.host === null && !token.policy.automatic) await refuseLeftoverRoles(database, host);
  const response = { hostId, host, certificate: issued.pem, ca: hostCa.certificate };
  // Clouds reuse names. The labels of an earlier host must not give this one its roles and secrets.
  const startsAfresh = token.host === null && (token.policy.automatic || (await hasPolicy(database, host)));
  await commit(
    database,
    // The token may have been revoked since it was read.
    decideWrites(async (reader) => [spendToken((await openToken(reader, request.token)).id)]),
    enrolHost(host, token.labels, { id: hostId, sealingKey: request.sealingKey, ...issued }),
    ...(startsAfresh ? [setLabels(host, token.labels)] : []),
    ...(relay === null ? [] : [bindHostToRelay(hostId, relay)]),
    setHostPolicy(host, token.policy),
    recordEnrollResponse(token.id, keyHash(request), JSON.stringify(response)),
    recordAuditEntry({ operator: `host ${host}`, verb: 'enrol', subject: `token ${token.id}, id ${hostId}` }),
  );
  return response;
}

async function previousResponse(database: Database, request: EnrolRequest): Promise<EnrolAnswer | undefined> {
  const token = await lookUpToken(database, request.token);
  if (token === undefined || token.revoked) return undefined;
  const given = await storedEnrollResponse(database, token.id, keyHash(request));
  return given === undefined ? undefined : (JSON.parse(given) as EnrolAnswer);
}

/** Returns the host's claimed name, or throws if it is taken. Only a token created for that name can reuse it. */
function freeName(database: Database, hostname: string): HostName {
  const name = claimedName(hostname);
  const holder = findHost(database, name);
  if (holder === undefined || holder.revoked) return name;
  throw new ControllerError('name_taken', `a host named ${name} is already enrolled`, {
    hint: `if it was rebuilt, run: controller enroll --host ${name}; otherwise choose another name with --host`,
  });
}

/** Under an ordinary token, the name would stay in the site's back ends, although the new machine has no roles. */
async function refuseLeftoverRoles(database: Database, host: HostName): Promise<void> {
  const site =
    (await hasPolicy(database, host)) &&
    (await automaticHosts(database)).has(host) &&
    (await appliedOn(database, host))[0]?.site;
  if (!site) return;
  throw new ControllerError('name_taken', `${host} was an automatic host, and the site ${site} still has its roles`, {
    hint: 'apply that site first, or use a token with --automatic',
  });
}
