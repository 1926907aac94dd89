import type {
  ApiMethod,
  Change,
  Difference,
  Fault,
  InstanceId,
  Output,
  PlanPage,
  RunEvent,
  RunEventOf,
  Simulation,
  SiteDocument,
} from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';

/** Whether the caller may read file contents on a host. */
type MayRead = (host: string) => boolean;

/** Kinds whose plain values every user of the host can look up. Any other kind, such as one from a pack, may quote a file. */
const PUBLIC_KINDS: ReadonlySet<string> = new Set([
  ...[
    'absent',
    'alternatives',
    'aptRepository',
    'artifact',
    'assert',
    'certificate',
    'command',
    'container',
    'directory',
  ],
  ...[
    'dnsRecord',
    'filesystem',
    'firewall',
    'group',
    'hostname',
    'hostsEntry',
    'hugepages',
    'kernelModule',
    'link',
    'locale',
  ],
  ...[
    'mount',
    'package',
    'packageUpdates',
    'reboot',
    'service',
    'swap',
    'sysctl',
    'timer',
    'timezone',
    'unit',
    'user',
    'wait',
  ],
]);

const METADATA: ReadonlySet<string> = new Set(['type', 'owner', 'group', 'mode', 'target', '…']);

/** A diff does not record its file's permissions, so all file contents are treated as private. */
function isPublic(kind: string, { how, property }: Difference): boolean {
  if (how === 'secret' || kind === 'packageUpdates') return true;
  return how === 'value' && property !== 'content' && (PUBLIC_KINDS.has(kind) || METADATA.has(property));
}

const inDifferences = (kind: string, differences: readonly Difference[]): Difference[] =>
  differences.map((difference) =>
    isPublic(kind, difference) ? difference : { how: 'secret', property: difference.property, withheld: true },
  );

const inChange = <C extends Pick<Change, 'kind' | 'differences'>>(change: C): C => ({
  ...change,
  differences: inDifferences(change.kind, change.differences),
});

const inSimulation = (simulation: Simulation): Simulation => ({
  ...simulation,
  files: simulation.files.map((file) => ({ ...file, differences: inDifferences('file', file.differences) })),
});

function inFault(fault: Fault): Fault {
  // A failed health check or restart quotes the journal.
  const { lastLines: _, ...withoutJournal } = fault;
  if (['not_up', 'unhealthy', 'service_failed'].includes(fault.code)) return withoutJournal;
  // After a colon, this error quotes the value that was read back. Its wording depends on the agent's release.
  return fault.code === 'not_as_wanted' ? { ...fault, message: fault.message.replace(/: .*/s, '') } : fault;
}

const inFaultOf = <T extends object>(holder: T): T =>
  'fault' in holder && holder.fault ? { ...holder, fault: inFault(holder.fault as Fault) } : holder;

/** Roles often copy file contents into their decisions. Without `removes`, the plan would look harmless. */
function inDecision(event: RunEventOf<'decided'>): RunEvent {
  const { removes } = Object(event.decided.planSummary);
  return { ...event, decided: removes === undefined ? {} : { planSummary: { removes } } };
}

function inEvent(event: RunEvent, mayRead: MayRead): RunEvent {
  if ('instance' in event && mayRead(hostOf(event.instance))) return event;
  if (event.event === 'decided') return event.order.every((host) => mayRead(host)) ? event : inDecision(event);
  if (event.event === 'planned') {
    const simulated = event.simulated && inSimulation(event.simulated);
    return inFaultOf({ ...event, changes: event.changes.map(inChange), simulated });
  }
  if (event.event !== 'reported') return inFaultOf(event);
  const report = inFaultOf(event.report);
  return { ...event, report: report.report === 'resource' ? { ...report, change: inChange(report.change) } : report };
}

const hostOf = (instance: InstanceId): string => partsOfInstance(instance).host;

/** Long host lists are truncated, in which case the caller's access to the remaining hosts is unknown. */
const readsAll = (mayRead: MayRead, hosts: readonly string[], count: number): boolean =>
  hosts.length === count && hosts.every((host) => mayRead(host));

/** A role's own sentence is part of its decision. */
const inSummary = (summary: NonNullable<PlanPage['summary']>, mayRead: MayRead): NonNullable<PlanPage['summary']> => ({
  ...summary,
  services: summary.services.map((service) => {
    const { use, fallback } = service;
    if (fallback === undefined || readsAll(mayRead, fallback.hosts.names, fallback.hosts.count)) return service;
    return { use, text: fallback.text };
  }),
});

/** Role parameters are often written to files verbatim. */
const inSite = (site: SiteDocument, mayRead: MayRead): SiteDocument =>
  Object.keys(site.hosts).every((host) => mayRead(host))
    ? site
    : { ...site, uses: site.uses.map((use) => ({ ...use, params: {} })) };

type Filter<V extends ApiMethod> = (
  output: Output<V>,
  mayRead: MayRead,
  input: { readonly host?: string },
) => Output<V>;

/** For each method whose output can quote files, a filter that withholds their contents. Streams are filtered item by item. */
export const CONTENT_FILTERS: { readonly [V in ApiMethod]?: Filter<V> } = {
  'runs.events': (stored, mayRead) => ({ ...stored, body: inEvent(stored.body, mayRead) }),
  'runs.summary': (summary, mayRead) => ({
    ...summary,
    events: summary.events.map((stored) => ({ ...stored, body: inEvent(stored.body, mayRead) })),
    results: summary.results.map(inFaultOf),
  }),
  'plans.show': (page, mayRead) => ({
    ...page,
    ...(page.summary && { summary: inSummary(page.summary, mayRead) }),
    changes: page.changes.map((planned) =>
      readsAll(mayRead, planned.hosts.names, planned.hosts.count)
        ? planned
        : { ...planned, change: inChange(planned.change) },
    ),
  }),
  'changes.list': (page, mayRead) => ({
    ...page,
    changes: page.changes.map((entry) => {
      const hosts = entry.hosts.map(({ host }) => host);
      if (readsAll(mayRead, hosts, entry.count)) return entry;
      return { ...entry, change: inChange(entry.change), hosts: entry.hosts.map(inFaultOf) };
    }),
  }),
  'changes.hosts': (page, mayRead) => ({
    ...page,
    hosts: page.hosts.map((changed) => (mayRead(changed.host) ? changed : inFaultOf(changed))),
  }),
  'hosts.timeline': (page, mayRead, { host = '' }) => {
    if (mayRead(host)) return page;
    const events = page.events.map((event) =>
      event.is === 'change' ? inFaultOf({ ...event, change: inChange(event.change) }) : event,
    );
    return { ...page, events };
  },
  'site.validate': (result, mayRead) => ({ ...result, site: result.site && inSite(result.site, mayRead) }),
  'site.preflight': (result, mayRead) => ({ ...result, site: inSite(result.site, mayRead) }),
  why: (answer, mayRead) => (mayRead(answer.host) ? answer : inFaultOf(answer)),
};
