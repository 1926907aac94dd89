import type { DiagnosticText } from '@rolecall/protocol/diagnostic';
import type { AnyProvider, Host, Observed, Prior } from '@rolecall/resources';
import { ResourceError } from '@rolecall/resources/error';
import { pendingRestarts } from '@rolecall/resources/pending-restarts';
import { snapshotProperties } from './snapshot-properties.ts';

/** A provider that supports undo. */
export type Undoable = AnyProvider & Required<Pick<AnyProvider, 'capture' | 'restore'>>;

export const isUndoable = (provider: AnyProvider | undefined): provider is Undoable =>
  provider?.capture !== undefined && provider.restore !== undefined;

/**
 * Wraps a provider to restore one resource: the desired state is the snapshot, reading captures a new one, and writing
 * calls the kind's `restore`. A service must also handle the restarts that restored files leave pending under its
 * `key`.
 */
export function restoreProvider(provider: Undoable, prior: Prior, key: string): AnyProvider {
  const { properties, texts } = snapshotProperties(prior);
  const settled = provider.listensTo === undefined ? {} : { owed: [] };
  const observe = async (host: Host, params: unknown): Promise<Observed<object>> => {
    const problem = await provider.checkRestore?.(host, params, prior);
    if (problem !== undefined) {
      throw new ResourceError('not_undoable', `cannot roll back: ${problem}`, {
        hint: 'restore the previous values in the site and apply it',
      });
    }
    const now = snapshotProperties(await provider.capture(host, params, undefined, prior), prior);
    const due = provider.listensTo === undefined ? {} : { owed: await pendingFor(host, key) };
    return { is: 'present', state: { ...now.properties, ...due, there: await exists(provider, host, params) } };
  };
  return {
    want: () => ({ ...properties, ...settled }),
    read: (host, desired) => Promise.all(desired.map((params) => observe(host, params))),
    async write(host, changes) {
      for (const { params } of changes) await provider.restore(host, params, prior);
    },
    remove: provider.remove,
    capture: (host, params, found) => provider.capture(host, params, found, prior),
    restore: provider.restore,
    textProperties: texts,
    affects: (host, upcoming) => affectedByRestore(provider, host, upcoming.params, prior),
    ...(provider.listensTo === undefined ? {} : { listensTo: provider.listensTo }),
  };
}

/**
 * Asks the kind who is affected by the restore. It needs the kind's own state, because the wrapper reads a different
 * shape.
 */
async function affectedByRestore(
  provider: Undoable,
  host: Host,
  params: unknown,
  back: Prior,
): Promise<readonly DiagnosticText[]> {
  if (provider.affects === undefined) return [];
  const [observed] = await provider.read(host, [params]);
  const state = observed?.is === 'present' ? observed.state : undefined;
  return provider.affects(host, { params, state, going: false, back });
}

async function exists(provider: AnyProvider, host: Host, params: unknown): Promise<boolean> {
  const [observed] = await provider.read(host, [params]);
  return observed?.is === 'unknown' || (observed?.is === 'present' && provider.gone?.(observed.state) !== true);
}

const pendingFor = async (host: Host, key: string): Promise<readonly string[]> =>
  (await pendingRestarts(host, key)).map(({ action, because }) => `${action}: ${because}`).sort();
