import type { Finding, HostName, RolloutOptions, RolloutSettings, SiteDocument, UseName } from '@rolecall/protocol';
import type { Graph } from '../../plan/graph/graph.ts';
import { isTimeZone } from './calendar.ts';

type Site = Pick<SiteDocument, 'rollout' | 'roles' | 'uses'>;

/** Merges the settings of the site, the role, the use and the command line, in that order. Freezes and `mayStop` add up. */
export function settingsOf(site: Site, name: UseName, options?: RolloutOptions): RolloutSettings {
  const use = site.uses.find((other) => other.use === name);
  const role = site.roles.find((other) => other.name === use?.role);
  const levels: readonly (RolloutSettings | undefined)[] = [site.rollout, role?.rollout, use?.rollout, options];
  const freezes = levels.flatMap((level) => level?.freezes ?? []);
  const mayStop = levels.flatMap((level) => level?.mayStop ?? []);
  return Object.assign({}, ...levels, { freezes }, mayStop.length > 0 && { mayStop });
}

/** Whether the settings ask for batches or a soak. */
export const isGradual = ({ windows: _, freezes: __, mayStop: ___, ...others }: RolloutSettings): boolean =>
  Object.values(others).some((value) => value !== undefined);

export interface LabelSource {
  labelsOf(host: HostName): Readonly<Record<string, string>>;
  /** False if the host may still get its labels when it is enrolled. */
  isKnown(host: HostName): boolean;
}

/** Returns the problems that the site's own code cannot detect, because it has no time zones or enrollment labels. */
export function rolloutFindings(
  site: SiteDocument,
  graph: Pick<Graph, 'hosts'>,
  labels: LabelSource,
  options?: RolloutOptions,
): readonly Finding[] {
  const timeZones = [site, ...site.roles, ...site.uses].flatMap(({ rollout, source }) =>
    [...(rollout?.windows ?? []), ...(rollout?.freezes ?? [])]
      .filter(({ timeZone }) => !isTimeZone(timeZone))
      .map(({ name, timeZone }) => ({
        message: `unknown time zone "${timeZone}" in the rollout period "${name}". Use a name such as Europe/Berlin or UTC.`,
        at: source,
      })),
  );
  const uses = site.uses.flatMap(({ use, source }) => {
    const message = problemWith(use, settingsOf(site, use, options), graph.hosts.get(use) ?? [], labels);
    return message === undefined ? [] : [{ message, at: source }];
  });
  return [...timeZones, ...uses].map((finding) => ({ code: 'bad_rollout', ...finding }));
}

function problemWith(
  use: UseName,
  { by, prometheus, soakMs }: RolloutSettings,
  hosts: readonly HostName[],
  { labelsOf, isKnown }: LabelSource,
): string | undefined {
  if (prometheus !== undefined && soakMs === undefined) {
    return `the rollout of ${use} has a Prometheus query, but no \`soak\` in which to run it.`;
  }
  if (by === undefined || hosts.length < 2) return undefined;
  const unlabelled = hosts.find((host) => isKnown(host) && !Object.hasOwn(labelsOf(host), by));
  return unlabelled && `the rollout of ${use} goes by the label "${by}", which ${unlabelled} does not have.`;
}
