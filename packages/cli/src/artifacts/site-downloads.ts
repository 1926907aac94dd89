import type { HostName, Sha256, SiteContents } from '@rolecall/protocol';
import { type Published, splitPublished, UNLOCKED } from '@rolecall/protocol/lock-file';
import { RefusedError } from '../client/client.ts';
import type { Context } from '../context.ts';
import { type ControllerHandle, validateBundle } from '../temporary-controller.ts';

/** The downloads whose checksums a site takes from its lock. */
export interface SiteDownloads extends Pick<SiteContents, 'site' | 'unseen'> {
  readonly files: readonly Published[];
  readonly images: readonly string[];
}

/** A stand-in has no address in the networks that a site defines, and lacks some facts. */
function explainStandIn(error: unknown): never {
  if (!(error instanceof RefusedError) || !['no_address', 'unknown_fact'].includes(error.code)) throw error;
  throw new RefusedError({ ...error.fault, hint: 'if the host is not enrolled yet, enroll it and lock again' });
}

/** Lists the downloads of a bundle that was built without its lock. */
export async function siteDownloads(
  controller: ControllerHandle,
  context: Context,
  bundle: Sha256,
  like: HostName | null,
): Promise<SiteDownloads> {
  // This admits the packs and sets the placeholders that evaluation needs. Errors come up again below.
  await validateBundle(controller, context, bundle);
  const contents = await controller.client.call('site.contents', { bundle, like, forLock: true }).catch(explainStandIn);
  const urls = contents.artifacts.flatMap(({ sha256, url }) => (sha256 === UNLOCKED && url !== null ? [url] : []));
  // If only some uses name a download's checksum file, the sorting lets one of those win.
  const files = new Map(urls.sort().map((joined) => [splitPublished(joined).url, splitPublished(joined)]));
  const suffix = `@sha256:${UNLOCKED}`;
  const images = contents.images.filter((image) => image.endsWith(suffix)).map((image) => image.replace(suffix, ''));
  return { site: contents.site, unseen: contents.unseen, files: [...files.values()], images };
}
