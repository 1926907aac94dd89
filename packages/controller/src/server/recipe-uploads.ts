import type { IncomingMessage, ServerResponse } from 'node:http';
import { api, type HostName, type RunId, Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Parts } from '../api/parts.ts';
import { versionStored } from '../store/content/artifacts.ts';
import { sendJson } from './http/respond.ts';
import { identifyPeerHost } from './peer.ts';

/**
 * Returns the ticket of the recipe in which `host` is running a step that declares the file `name`, or undefined if
 * there is none.
 */
export type KeptFor = (host: HostName, name: string) => RunId | undefined;

/** Idle timeout for an upload. */
const STALLED_MS = 60_000;

/**
 * `/kept/NAME`: files that hosts upload during a recipe, stored as artifacts. Only available while the host is running
 * a step that declares the file. All files of one recipe share a version, so that they can be found together.
 *
 * POST announces an upload and returns the offset to continue from. PATCH appends a chunk, as for operator uploads. GET
 * returns the hash of a file from an earlier step and lets the host download it.
 */
export const recipeUploadRoutes = (keptFor: KeptFor) => ({
  GET: async (parts: Parts, request: IncomingMessage, response: ServerResponse, [name = '']: readonly string[]) => {
    const { host, version } = await allowed(parts, request, name, keptFor);
    const sha256 = await versionStored(parts.database, name, version);
    if (sha256 === undefined) throw new ControllerError('not_found', `no step of this recipe has stored ${name}`);
    await parts.blobs.grant(host, sha256);
    sendJson(response, 200, { sha256 });
  },
  POST: async (parts: Parts, request: IncomingMessage, response: ServerResponse, [name = '']: readonly string[]) => {
    const { host, version } = await allowed(parts, request, name, keptFor);
    const upload = api['artifacts.begin'].input.safeParse({
      name,
      version,
      sha256: header(request, 'rolecall-sha256'),
      size: Number(header(request, 'rolecall-size')),
    });
    if (!upload.success) throw malformed('an upload requires a checksum and a size');
    sendJson(response, 200, await parts.artifacts.beginAnew(upload.data, `host ${host}`));
  },
  PATCH: async (parts: Parts, request: IncomingMessage, response: ServerResponse, [name = '']: readonly string[]) => {
    await allowed(parts, request, name, keptFor);
    const sha256 = Sha256.safeParse(header(request, 'rolecall-sha256'));
    const offset = /^\d{1,15}$/.exec(header(request, 'upload-offset'))?.[0];
    if (!sha256.success || offset === undefined) throw malformed('an upload chunk requires a checksum and an offset');
    request.setTimeout(STALLED_MS, () => request.destroy());
    const chunks = request as AsyncIterable<Uint8Array>;
    sendJson(response, 200, await parts.artifacts.append(sha256.data, Number(offset), chunks));
  },
});

const header = (request: IncomingMessage, name: string): string => String(request.headers[name] ?? '');

const malformed = (what: string): ControllerError => new ControllerError('malformed', what);

interface Allowed {
  readonly host: HostName;
  readonly version: RunId;
}

async function allowed(parts: Parts, request: IncomingMessage, name: string, keptFor: KeptFor): Promise<Allowed> {
  const peer = await identifyPeerHost(parts, request.socket);
  if (!peer.ok) throw new ControllerError('not_allowed', peer.reason);
  const version = keptFor(peer.host, name);
  if (version !== undefined) return { host: peer.host, version };
  throw new ControllerError('not_allowed', `${peer.host} is not running a step that refers to ${name}`);
}
