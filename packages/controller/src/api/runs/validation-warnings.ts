import { diagnostic } from '@rolecall/protocol/diagnostic';
import { foldNames } from '@rolecall/protocol/fold-names';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import type { Prepared } from '../../plan/index.ts';
import { zoneWarnings } from '../../run/rollout/calendar.ts';
import { settingsOf } from '../../run/rollout/settings.ts';

type Validated = Pick<Prepared, 'site' | 'graph' | 'instances'>;

/** Returns the skipped checks and the misleading time zones of a site without errors. */
export function validationWarnings(validated: Validated): string[] {
  const { site } = validated;
  const zones = site.uses.flatMap(({ use }) => zoneWarnings(settingsOf(site, use)));
  return [...skippedChecks(validated), ...new Set(zones)];
}

function skippedChecks({ site, graph, instances }: Validated): readonly string[] {
  const unchecked = instances.filter(({ catalog, gone, job }) => catalog === null && !gone && job === null);
  const byReason = Map.groupBy(unchecked, ({ why }) =>
    why?.code === 'not_enrolled' ? 'not enrolled' : (why?.message ?? 'not known yet'),
  );
  return [
    ...[...byReason].map(([reason, group]) => {
      const uses = [...new Set(group.map(({ instance }) => partsOfInstance(instance).use))].join(', ');
      return `${uses} on ${foldNames([...new Set(group.map(({ host }) => host))])}: ${reason}`;
    }),
    ...site.uses.flatMap(({ use }) => (graph.hosts.get(use)?.length ? [] : [`${use}: it has no hosts`])),
  ].map((subject) => diagnostic('not_validated', `skipped the resources and templates of ${subject}`));
}
