import type { HostChange } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Handlers } from '../contract/handler.ts';
import { checkPath } from '../query/check-paths.ts';
import { checkHistory } from '../query/named-paths.ts';
import { selectAt, selectChanged } from '../query/past.ts';
import { concerns, isRealChange } from '../store/fact-values/difference.ts';
import { changesOf, firstReportedAt, historyCompleteSince, type StoredChange } from '../store/facts/fact-history.ts';
import { findHost } from '../store/hosts/hosts.ts';
import type { Parts } from './parts.ts';

/** API methods for the history of facts. */
export const historyHandlers = ({
  database,
  hub,
}: Parts): Handlers<'facts.history' | 'query.at' | 'query.changed'> => ({
  'facts.history': async ({ host, path, since, until, most }) => {
    if (findHost(database, host) === undefined) {
      throw new ControllerError('not_found', `unknown host ${host}`, { hint: 'list hosts with: controller hosts' });
    }
    if (path !== undefined) checkHistoryPath(path);
    const basePath = path?.replace(ARRAY_INDEXES, '');
    const trackedSince = await firstReportedAt(database, host, path?.split('.')[0] ?? 'hostname');
    const found = await changesOf(database, host, { after: since, until, path: basePath, most: most + 1 });
    const changes = found
      .slice(0, most)
      .filter((change) => isRealChange(change) && (basePath === undefined || concerns(change, basePath)));
    return {
      known: Math.max(trackedSince, await historyCompleteSince(database, host)),
      changes: changes.map(asChange),
      more: found.length > most,
    };
  },
  'query.at': (input, { reach }) => {
    for (const path of input.select) checkPath(path);
    return selectAt(database, hub.isLinked, { ...input, reach });
  },
  'query.changed': (input, { reach }) => {
    for (const path of [...input.select, ...input.about]) checkPath(path);
    return selectChanged(database, hub.isLinked, { ...input, reach });
  },
});

/** Matches array indexes in a fact path. Indexes are not stable, so history is tracked for the whole array. */
const ARRAY_INDEXES = /(?<!^package\..*)\.\d+(?=\.|$)/g;

/** Throws unless `path` is a fact that has a history. `package` on its own means all packages. */
function checkHistoryPath(path: string): void {
  checkHistory(path);
  if (path !== 'package') checkPath(path.replace(ARRAY_INDEXES, ''), path);
}

const asChange = ({ at, path, before, after }: StoredChange): HostChange => ({
  at,
  path,
  ...(before === undefined ? {} : { from: before }),
  ...(after === undefined ? {} : { to: after }),
});
