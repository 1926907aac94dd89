import { resolve } from 'node:path';
import { artifact } from '../../artifacts/artifact.ts';
import { checksum } from '../../artifacts/cache.ts';
import { imageId } from '../../artifacts/image-id.ts';
import type { TurnServer } from './turn-client.ts';

/** An image archive of a real TURN server, to upload to the controller. */
export interface RelayImage {
  readonly server: TurnServer;
  readonly path: string;
  /** Site source for the restund role's parameters that select this image, with limits that a lab host allows. */
  readonly params: string;
}

/** Returns the archive of Wire's restund at the path `restund`, or Debian's coturn if that is empty. */
export async function relayImage(restund = process.env.RESTUND_IMAGE): Promise<RelayImage> {
  const server = restund ? 'restund' : 'coturn';
  const path = restund ? resolve(restund) : (await artifact('coturn')).path;
  const id = imageId(path);
  const image = `image: 'localhost/${server}@sha256:${id}', archive: { sha256: '${await checksum(path)}', id: '${id}' }`;
  const limits = "openFiles: 10_000, options: ['--cgroups=disabled', '--ulimit=nproc=10000']";
  return { server, path, params: `server: '${server}', ${image}, ${limits}` };
}
