import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Parts } from '../api/parts.ts';
import { appliedStates, sitesOnHosts } from '../store/applied/applied-state.ts';
import { sendJson } from './http/respond.ts';
import { identifyPeerHost } from './peer.ts';

/** Lists the catalogs that are applied to the calling host. Its ledger lacks those whose apply had nothing to change. */
export async function appliedCatalogs(parts: Parts, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const { database, blobs } = parts;
  const peer = await identifyPeerHost(parts, request.socket);
  if (!peer.ok) throw new ControllerError('not_allowed', peer.reason);
  const catalogs: Sha256[] = [];
  for (const site of await sitesOnHosts(database))
    for (const { catalog } of await appliedStates(database, site, peer.host)) catalogs.push(catalog);
  // Grants expire, and the last apply may be months old.
  for (const catalog of catalogs)
    if (!(await blobs.isGranted(peer.host, catalog))) await blobs.grantTogether(peer.host, catalog);
  sendJson(response, 200, { catalogs });
}
