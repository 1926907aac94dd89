import type { Change, HostName, InstanceId, RunEventOf } from '@rolecall/protocol';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { foldNames } from '@rolecall/protocol/fold-names';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { limitNotes, warned } from '../../../plan/notes.ts';
import type { Check } from './check.ts';

type Planned = Pick<RunEventOf<'planned'>, 'instance' | 'outcome' | 'changes'>;

/** Kinds that never install a unit. Any other kind may, including a role's own. */
const WITHOUT_UNITS =
  /^(absent|assert|authorizedKey|certificate|cron|directory|group|hostname|hostsEntry|limits|locale|logRotate|service|sudoers|sysctl|timezone|user|(apt|dnf)Repository|(mysql|postgres|selinux)\w+)$/;
/** Paths from which systemd or its generators load units. */
const UNIT_SOURCE = /\/(systemd|init\.d)(\/|$)|^\/etc\/(fs|crypt)tab$|\.(service|socket|timer)$/;

/** Strips the instance, the type and any drop-in from a unit's name. */
const stemOf = (name: string): string => name.replace(/[@./].*/, '');

function mayProvide({ kind, key, differences }: Change, service: string): boolean {
  if (kind === 'file' || kind === 'link') return UNIT_SOURCE.test(key);
  if (kind !== 'unit') return !WITHOUT_UNITS.test(kind);
  return stemOf(key) === stemOf(service) || /Alias=|"how":"secret"/.test(JSON.stringify(differences));
}

/** An agent plans to create a service only if it has no unit. Masking needs none. */
const lacksUnit = ({ kind, action, differences }: Change): boolean =>
  kind === 'service' &&
  action === 'create' &&
  !differences.some((found) => found.property === 'masked' && found.how === 'value' && found.to === true);

/** Returns the services on one host that have no unit, and that no earlier change may give one. */
function missingOn(plans: readonly Planned[]): readonly { instance: InstanceId; key: string }[] {
  // A role that could not be planned may install anything.
  const unknown = plans.findIndex(
    ({ outcome, changes }) => outcome !== 'ok' && (outcome !== 'changed' || changes.length === 0),
  );
  const changes = (unknown < 0 ? plans : plans.slice(0, unknown)).flatMap(({ instance, changes }) =>
    changes.map((change) => ({ instance, change })),
  );
  return changes
    .filter(
      ({ change }, index) =>
        lacksUnit(change) && !changes.some((other, at) => at < index && mayProvide(other.change, change.key)),
    )
    .map(({ instance, change }) => ({ instance, key: change.key }));
}

/** Warns about services that are misspelt or not installed. */
export const missingServices: Check = {
  report({ run, nodes, uses }) {
    const hosts = new Set(nodes.flatMap(({ host, planned }) => (planned?.changes.some(lacksUnit) ? host : [])));
    // An instance that has ended has installed its units already.
    const pendingOn = (host: HostName) =>
      run.instances.onHost(host).flatMap(({ phase, planned }) => (phase === 'ended' ? [] : (planned ?? [])));
    const missing = [...hosts]
      .flatMap((host) => missingOn(pendingOn(host)))
      .map(({ instance, key }) => ({ ...partsOfInstance(instance), key }))
      .filter(({ use }) => uses.includes(use));
    const notes = [...Map.groupBy(missing, ({ key }) => key)].map(([key, group]) => {
      const names = foldNames([...new Set(group.map(({ host }) => host))]).slice(0, 200);
      const message = `the service ${key} does not exist on ${names}, and nothing before it installs it`;
      return warned(group[0]?.use ?? key, diagnostic('service_missing', message));
    });
    return limitNotes(notes);
  },
};
