import type { CatalogResource, RunEventOf } from '@rolecall/protocol';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { resourcesIn } from '../../../content/blobs/resources-in.ts';
import type { BlobGrants } from '../../../contract/hub.ts';
import { mapWithConcurrency } from '../../../plan/map-with-concurrency.ts';
import { warned } from '../../../plan/notes.ts';
import type { InstanceState } from '../../state/instance-state.ts';

/** Returns the services whose restart or reload was deferred. `changed` has the IDs of the resources that a run changed. */
const deferredServices = (resources: readonly CatalogResource[], changed: ReadonlySet<unknown>): readonly string[] =>
  resources
    .filter(
      ({ kind, key, params }) => kind === 'service' && params.restart === 'later' && !changed.has(`service:${key}`),
    )
    .filter(({ params }) => [params.restartOn, params.reloadOn].flat().some((id) => changed.has(id)))
    .map(({ key }) => key);

/** A rollback restarts only what its run restarted, so a service that was restarted later keeps the undone configuration. */
export async function deferredRestartWarnings(
  blobs: Pick<BlobGrants, 'get'>,
  members: readonly InstanceState[],
): Promise<readonly RunEventOf<'noted'>[]> {
  const notes = await mapWithConcurrency(members, async ({ use, host, catalog, planned }) => {
    if (catalog === null) return [];
    const changed = new Set(planned?.changes.map(({ kind, key }) => `${kind}:${key}`));
    return deferredServices(await resourcesIn(blobs, catalog), changed).map((service) => {
      const message = `this rollback does not restart ${service}, because the run deferred its restart`;
      return warned(use, diagnostic('rollback_skips_restart', message), [host]);
    });
  });
  return notes.flat();
}
