import type { HostName, Period, Sha256, SiteDocument, UseName } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { checkedSites, targetsOf } from '../../run/drift/targets.ts';
import { settingsOf } from '../../run/rollout/settings.ts';
import type { Database } from '../../store/core/database.ts';

export type SiteOf = (bundle: Sha256) => Promise<SiteDocument>;

interface DeclaredPeriod {
  readonly period: Period;
  readonly declaredFor: string[];
}

/** Returns the windows and freezes in the site versions that the visible hosts have. */
export async function declaredPeriods(
  database: Database,
  siteOf: SiteOf,
  isVisible: (host: HostName) => boolean,
): Promise<readonly DeclaredPeriod[]> {
  const found = new Map<string, DeclaredPeriod>();
  const add = (period: Period, use: string): void => {
    const key = JSON.stringify(period);
    found.set(key, { period, declaredFor: [...new Set(found.get(key)?.declaredFor).add(use)] });
  };
  for (const site of await checkedSites(database)) {
    const targets = (await targetsOf(database, site)).filter(({ host }) => isVisible(host));
    for (const [bundle, group] of Map.groupBy(targets, ({ applied }) => applied?.bundle)) {
      if (bundle == null) continue;
      const document = await siteOf(bundle);
      for (const use of new Set(group.map(({ instance }) => partsOfInstance(instance).use)))
        for (const period of periodsOf(document, use)) add(period, use);
    }
  }
  return [...found.values()];
}

function periodsOf(site: SiteDocument, use: UseName): readonly Period[] {
  const { windows = [], freezes = [] } = settingsOf(site, use);
  return [
    ...windows.map((window) => ({ ...window, is: 'window' as const, site: site.name })),
    ...freezes.map((freeze) => ({ ...freeze, is: 'freeze' as const, site: site.name })),
  ];
}
