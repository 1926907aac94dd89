import type { IncomingMessage, ServerResponse } from 'node:http';
import { MAX_BUNDLE_BYTES, USE_ARTIFACT } from '@rolecall/compiler/size-limits';
import { Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { enrol } from '../agents/enroll/exchange.ts';
import { EnrolRequest } from '../agents/enroll/request.ts';
import { joinScript, refusingScript } from '../agents/enroll/script.ts';
import type { ServiceCertificates } from '../agents/enroll/service-certificate.ts';
import { isTokenOver, openToken } from '../agents/enroll/tokens.ts';
import { enrollmentEndpoint } from '../agents/relays/credentials.ts';
import type { AllHandlers, Parts } from '../api/parts.ts';
import { grantsFor, mayDownloadBlobs } from '../auth/operators/access.ts';
import { bearer } from '../auth/operators/operators.ts';
import { faultFor } from '../fault.ts';
import { hostOfIdentity } from '../store/hosts/hosts.ts';
import { appliedCatalogs } from './applied-catalogs.ts';
import { Attempts } from './attempts.ts';
import { backupRoute } from './backup.ts';
import { countAsHolder } from './connection-quotas.ts';
import { dispatch } from './dispatch.ts';
import { requestedOffset, writeBlobHead } from './http/blob-range.ts';
import {
  ANONYMOUS_BODY,
  HOSTS_BODY,
  readJson,
  refuseBusy,
  refuseMethod,
  refuseRateLimited,
  sendError,
  sendJson,
  sendText,
} from './http/respond.ts';
import { metrics } from './metrics.ts';
import { sendOpenApi } from './openapi/route.ts';
import { identifyPeerHost } from './peer.ts';
import { prometheusTargets } from './prometheus-targets.ts';
import { type KeptFor, recipeUploadRoutes } from './recipe-uploads.ts';
import { relayOf } from './relayed-socket.ts';
import { relayRoutes } from './relays.ts';
import { sendFile } from './send-file.ts';
import { manualRoute } from './web/manual.ts';
import { pageRoutes } from './web/pages.ts';
import { sessionRoutes } from './web/session.ts';
import { signInRoutes } from './web/sign-in.ts';

type RouteHandler = (
  parts: Parts,
  request: IncomingMessage,
  response: ServerResponse,
  words: readonly string[],
) => Promise<void>;

/** The route table: handlers by first path segment and HTTP method. */
const routesFor = (
  handlers: AllHandlers,
  certificates: ServiceCertificates,
  keptFor: KeptFor,
): ReadonlyMap<string, Readonly<Record<string, RouteHandler>>> =>
  new Map(
    Object.entries({
      join: { GET: join },
      joined: { GET: joined },
      enroll: { POST: enroll },
      relay: relayRoutes,
      certificate: { GET: certificate },
      'service-certificate': { POST: serviceCertificate(certificates) },
      'certificate-renewal': { POST: certificateRenewal },
      'certificate-notes': { POST: certificateNotes },
      'applied-catalogs': { GET: appliedCatalogs },
      blobs: { GET: getBlob, HEAD: getBlob, PUT: putBlob },
      artifacts: { PATCH: patchArtifact },
      kept: recipeUploadRoutes(keptFor),
      data: backupRoute(),
      metrics: { GET: (parts, request, response) => metrics(parts, handlers, request, response) },
      'prometheus-targets': {
        GET: (parts, request, response) => prometheusTargets(parts, handlers, request, response),
      },
      'openapi.json': { GET: (_parts, _request, response) => sendOpenApi(response) },
      ...pageRoutes,
      manual: manualRoute(),
      session: sessionRoutes,
      'sign-in': signInRoutes,
      api: {
        POST: (parts, request, response, segments) => dispatch(parts, handlers, request, response, segments[0] ?? ''),
      },
    } satisfies Record<string, Record<string, RouteHandler>>),
  );

/** Returns the server's request listener. Any path that is not in the route table gets a 404. */
export function createRequestListener(
  parts: Parts,
  handlers: AllHandlers,
  certificates: ServiceCertificates,
  keptFor: KeptFor,
  more: Readonly<Record<string, Record<string, RouteHandler>>>,
) {
  const routes = new Map([...routesFor(handlers, certificates, keptFor), ...Object.entries(more)]);
  const attempts = new Attempts();
  return (request: IncomingMessage, response: ServerResponse): void => {
    const [first = '', ...segments] = (request.url ?? '/').split('?')[0]?.split('/').slice(1) ?? [];
    // Undefined on the local socket, which only the controller's own user can access.
    const address = request.socket.remoteAddress;
    handleRequest(routes.get(first), parts, request, response, segments, address, attempts).catch((error: unknown) => {
      if (address !== undefined && error instanceof ControllerError && WRONG_TOKEN.has(error.code))
        attempts.failed(address);
      // The client has disconnected, so there is no response to send.
      if (response.destroyed) return;
      const fault = faultFor(error);
      if (fault.code === 'internal') parts.log.error({ err: error, url: first }, 'a request failed');
      if (first === 'join' && error instanceof ControllerError)
        sendText(response, refusingScript(sentenceOf(error), isTokenOver(error)));
      else sendError(response, fault);
    });
  };
}

/** Error codes for an unrecognised token, which count towards the rate limit. */
const WRONG_TOKEN: ReadonlySet<string> = new Set(['no_operator', 'unknown_token']);

async function handleRequest(
  methods: Readonly<Record<string, RouteHandler>> | undefined,
  parts: Parts,
  request: IncomingMessage,
  response: ServerResponse,
  segments: readonly string[],
  address: string | undefined,
  attempts: Attempts,
): Promise<void> {
  if (methods === undefined) throw new ControllerError('not_found', 'not found');
  const method = request.method ?? '';
  const handler = Object.hasOwn(methods, method) ? methods[method] : undefined;
  if (handler === undefined) return refuseMethod(response, Object.keys(methods));
  // Hosts use certificates, so they are exempt even if someone at the same address is guessing tokens.
  const wait = address === undefined ? 0 : attempts.waitFor(address);
  if (wait > 0 && !(await identifyPeerHost(parts, request.socket)).ok) return refuseRateLimited(response, wait);
  await handler(parts, request, response, segments);
}

const sentenceOf = ({ message, hint }: ControllerError): string =>
  hint === undefined ? message : `${message} (${hint})`;

/** `GET /join/TOKEN`: returns the enrollment script. Fetching it does not consume the token. */
const join: RouteHandler = async (parts, request, response, [token = '', ...more]) => {
  if (more.length > 0) throw new ControllerError('not_found', 'not found');
  const stored = await openToken(parts.database, token);
  countAsHolder(request.socket);
  const endpoint = await enrollmentEndpoint(parts, stored.relay);
  const files = await parts.agentFiles();
  await parts.published();
  sendText(response, joinScript({ ...endpoint, ca: parts.hostCa.certificate, files }, token, stored));
};

/** Reports whether a newly enrolled host is connected. Token and id are headers, to keep them out of process lists. */
const joined: RouteHandler = async (parts, request, response) => {
  await openToken(parts.database, bearer(request.headers.authorization) ?? '');
  countAsHolder(request.socket);
  const host = await hostOfIdentity(parts.database, String(request.headers['rolecall-host'] ?? ''));
  sendText(response, host !== undefined && parts.hub.isLinked(host) ? 'linked' : 'waiting');
};

const enroll: RouteHandler = async (parts, request, response) => {
  const parsed = EnrolRequest.safeParse(await readJson(request, ANONYMOUS_BODY));
  if (!parsed.success) throw new ControllerError('malformed', 'invalid enrollment request');
  const superseded = (host: Parameters<typeof parts.hub.drop>[0]) => parts.hub.drop(host, 'the host was re-enrolled');
  sendJson(response, 200, await enrol({ ...parts, superseded, relay: relayOf(request.socket) }, parsed.data));
};

/** Idle timeout for transfers, so that a stalled client cannot hold a file open. */
const STALLED_MS = 60_000;
/** Blobs of at least this many bytes are subject to the download concurrency limit. */
const LARGE_BLOB_BYTES = 1024 ** 2;

/** Lets a host test its new certificate before discarding the old one. */
const certificate: RouteHandler = async (parts, request, response) => {
  const peer = await identifyPeerHost(parts, request.socket);
  if (!peer.ok) throw new ControllerError('not_allowed', peer.reason);
  sendJson(response, 200, { host: peer.host });
};

/** Signs a certificate for one of a host's services. */
const serviceCertificate =
  (certificates: ServiceCertificates): RouteHandler =>
  async (parts, request, response) => {
    const peer = await identifyPeerHost(parts, request.socket);
    if (!peer.ok) throw new ControllerError('not_allowed', peer.reason);
    sendJson(response, 200, await certificates.sign(peer.host, await readJson(request, HOSTS_BODY)));
  };

/** Renews a service certificate between applies. */
const certificateRenewal: RouteHandler = async (parts, request, response) => {
  const peer = await identifyPeerHost(parts, request.socket);
  if (!peer.ok) throw new ControllerError('not_allowed', peer.reason);
  sendJson(response, 200, await parts.renewals.renew(peer.host, await readJson(request, HOSTS_BODY)));
};

/** Receives a host's warnings about its certificates. */
const certificateNotes: RouteHandler = async (parts, request, response) => {
  const peer = await identifyPeerHost(parts, request.socket);
  if (!peer.ok) throw new ControllerError('not_allowed', peer.reason);
  parts.notes.take(peer.host, await readJson(request, HOSTS_BODY));
  sendJson(response, 200, {});
};

const getBlob: RouteHandler = async (parts, request, response, [name]) => {
  const hash = hashFrom(name);
  if (!(await mayFetch(parts, request, hash)) || !(await parts.blobs.has(hash))) {
    // Use the same error in both cases, so that clients cannot probe for other hosts' blobs.
    throw new ControllerError('not_found', 'blob not found or access denied');
  }
  const size = await parts.blobs.sizeOf(hash);
  const start = requestedOffset(request, response, size);
  if (start === undefined) return;
  if (request.method === 'HEAD') return void writeBlobHead(response, start, size).end();
  const send = async () =>
    sendRest(response, (await parts.blobs.row(hash)) ?? (await parts.blobs.pathOf(hash)), start, size);
  if (size < LARGE_BLOB_BYTES) await send();
  else await inTurn(parts, request, response, send);
};

/** Sends a blob from offset `start`. `content` is either the bytes or a file path. */
async function sendRest(
  response: ServerResponse,
  content: Uint8Array | string,
  start: number,
  size: number,
): Promise<void> {
  writeBlobHead(response, start, size);
  response.setTimeout(STALLED_MS, () => response.destroy());
  if (typeof content === 'string') await sendFile(response, content, start);
  else response.end(content.subarray(start));
}

/** Waits for a download slot. Agents time out, because they retry and resume. Other clients wait indefinitely. */
async function inTurn(
  parts: Parts,
  request: IncomingMessage,
  response: ServerResponse,
  send: () => Promise<void>,
): Promise<void> {
  const peer = await identifyPeerHost(parts, request.socket);
  const closed = new AbortController();
  response.once('close', () => closed.abort());
  const deadline = peer.ok ? AbortSignal.any([closed.signal, AbortSignal.timeout(parts.turns.waitMs)]) : closed.signal;
  const turn = await parts.turns.take(peer.ok ? peer.host : (request.socket.remoteAddress ?? 'here'), deadline);
  if (turn === undefined) return refuseBusy(response);
  if (peer.ok) turn.over.addEventListener('abort', () => response.destroy());
  await send().finally(turn.end);
}

async function mayFetch(parts: Parts, request: IncomingMessage, hash: Sha256): Promise<boolean> {
  const { authorization } = request.headers;
  const operator = await parts.sessions.identify(authorization);
  if (operator !== undefined) return mayDownloadBlobs(operator);
  const peer = await identifyPeerHost(parts, request.socket);
  const token = bearer(authorization);
  // Check the token first, so that the response to an invalid one does not reveal whether the blob exists.
  if (!peer.ok) {
    if (token === undefined) return false;
    await openToken(parts.database, token);
    countAsHolder(request.socket);
  }
  const published = (await parts.published()).has(hash);
  if (peer.ok) return published || (await parts.blobs.isGranted(peer.host, hash));
  return published;
}

/** Operators upload blobs only as site bundles, so this requires `operate` access. */
const putBlob: RouteHandler = async (parts, request, response, [name]) => {
  const operator = await parts.sessions.identify(request.headers.authorization);
  if (operator === undefined) throw new ControllerError('no_operator', 'uploading a blob requires an operator token');
  grantsFor(operator, 'blobs.missing', 'operate', 'uploading a blob');
  if (Number(request.headers['content-length']) > MAX_BUNDLE_BYTES) {
    const message = `the site's bundle is larger than the limit of ${MAX_BUNDLE_BYTES / 1024 ** 2} MiB.`;
    throw new ControllerError('too_large', message, { hint: USE_ARTIFACT });
  }
  await parts.blobs.receive(hashFrom(name), request as AsyncIterable<Uint8Array>, MAX_BUNDLE_BYTES);
  sendJson(response, 200, {});
};

/** Appends a chunk to an upload at `upload-offset`. Received bytes are kept even if the request is cut off. */
const patchArtifact: RouteHandler = async (parts, request, response, [name]) => {
  const operator = await parts.sessions.identify(request.headers.authorization);
  if (operator === undefined)
    throw new ControllerError('no_operator', 'uploading an artifact requires an operator token');
  grantsFor(operator, 'artifacts.begin', 'operate', 'uploading an artifact');
  const offset = Number(/^\d{1,15}$/.exec(String(request.headers['upload-offset']))?.[0]);
  if (Number.isNaN(offset)) throw new ControllerError('malformed', 'missing or invalid upload-offset header');
  request.setTimeout(STALLED_MS, () => request.destroy());
  const chunks = request as AsyncIterable<Uint8Array>;
  sendJson(response, 200, await parts.artifacts.append(hashFrom(name), offset, chunks));
};

function hashFrom(name: string | undefined): Sha256 {
  const parsed = Sha256.safeParse(name);
  if (parsed.success) return parsed.data;
  throw new ControllerError('malformed', 'invalid blob name: expected a SHA-256 hash in lowercase hexadecimal');
}
