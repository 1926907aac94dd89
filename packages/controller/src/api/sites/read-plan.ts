import type { Fault, HostName, InstanceId, PlanPage, RunEvent, RunEventOf, RunId, Sha256 } from '@rolecall/protocol';
import { canonical } from '@rolecall/protocol/canonical';
import { jobOf, partsOfInstance, titleOf } from '@rolecall/protocol/id-parts';
import { type Diagnostic, diagnosticsOf, isRemark, needsAttention } from '@rolecall/protocol/run-diagnostics';
import { emptyRun, follow } from '@rolecall/protocol/run-view';
import { PlanDigest } from '../../run/state/plan-digest.ts';
import type { Database } from '../../store/core/database.ts';
import { eventsOf } from '../../store/runs/runs.ts';
import { nextTurn } from '../../time-slicing.ts';
import { FoldedChanges } from './fold-changes.ts';
import { summariseHosts } from './host-summary.ts';
import { SummaryReader } from './summary-reader.ts';

/** The state of one instance at plan time. */
export interface Planned {
  readonly host: HostName;
  readonly outcome: RunEventOf<'planned'>['outcome'];
  readonly catalog: Sha256 | null;
  /** The serialised `planned` event, or an empty string if nothing differed. */
  readonly said: string;
}

/** A finished plan, summarised so that it stays small for any number of hosts. */
export interface ReadPlan
  extends Pick<PlanPage, 'summary' | 'hosts' | 'all' | 'away' | 'disturbed' | 'notes' | 'diagnostics' | 'changes'> {
  readonly digest: Sha256;
  readonly outcome: string;
  readonly fault: Fault | null;
  readonly instances: ReadonlyMap<InstanceId, Planned>;
}

/** Events per page. Reading one page takes a few milliseconds. */
const PAGE = 500;
/** Maximum number of entries in each list. */
const MAX_NOTES = 100;

type Node = RunEventOf<'graph'>['instances'][number];

/** Reads a finished plan, yielding to the event loop between pages. */
export async function readPlan(database: Database, plan: RunId): Promise<ReadPlan> {
  const reader = new Reader();
  for (let seq = 0; ;) {
    const events = await eventsOf(database, plan, seq, PAGE);
    for (const { body } of events) reader.take(body);
    if (events.length < PAGE) return reader.end();
    seq = events.at(-1)?.seq ?? seq;
    await nextTurn();
  }
}

/**
 * Serialises a `planned` event for comparison with a later plan. Warnings are omitted, because they depend on the time.
 */
export const plannedFingerprint = (planned: RunEventOf<'planned'>): string =>
  planned.outcome === 'ok' ? '' : canonical({ ...planned, simulated: null, warnings: [] });

class Reader {
  readonly #digest = new PlanDigest();
  readonly #nodes = new Map<InstanceId, Node>();
  readonly #instances = new Map<InstanceId, Planned>();
  readonly #changes = new FoldedChanges();
  readonly #summary = new SummaryReader();
  readonly #changed = new Set<string>();
  /** Hosts whose changes are known only once others have been applied. */
  readonly #deferred = new Set<string>();
  readonly #drained = new Map<string, string[]>();
  /** Has only what `diagnosticsOf` needs, because the changes of a large plan would fill the memory. */
  #view = emptyRun();
  #finished: RunEventOf<'finished'> | undefined;

  take(event: RunEvent): void {
    this.#digest.add(event);
    this.#summary.take(event);
    if (event.event === 'graph') for (const node of event.instances) this.#nodes.set(node.instance, node);
    else if (event.event === 'planned') this.#plan(event);
    else if (event.event === 'created' || event.event === 'noted') this.#follow(event);
    else if (event.event === 'finished') this.#finished = event;
  }

  end(): ReadPlan {
    const changes = this.#changes.all();
    const instances = [...this.#instances.values()];
    // Hosts respond in any order.
    const inGraphOrder = [...this.#nodes.keys()]
      .map((instance) => this.#instances.get(instance))
      .flatMap((planned) => (planned?.outcome === 'changed' ? planned.host : []));
    const away = instances.filter(({ outcome }) => outcome === 'unreachable');
    const disturbed = [
      ...[...this.#drained].map(([what, hosts]) => ({ how: 'drains' as const, what, hosts: summariseHosts(hosts) })),
      ...changes.flatMap(({ disturbs: how, change: { kind, key }, hosts }) =>
        how === undefined ? [] : [{ how, what: `${kind} ${key}`, hosts }],
      ),
    ];
    // The page shows the plan's own error separately.
    const diagnostics = diagnosticsOf(this.#view).toSorted((a, b) => rankOf(a) - rankOf(b));
    const remarks = this.#view.notes.filter(isRemark);
    const { services, risks, isHarmless } = this.#summary.end();
    return {
      digest: this.#digest.end(),
      outcome: this.#finished?.outcome ?? 'failed',
      fault: this.#finished?.fault ?? null,
      instances: this.#instances,
      summary: { services: services.slice(0, MAX_NOTES), risks: risks.slice(0, MAX_NOTES), isHarmless },
      hosts: summariseHosts([...inGraphOrder, ...this.#changed, ...this.#deferred]),
      all: new Set(instances.map(({ host }) => host)).size,
      away: summariseHosts(away.map(({ host }) => host)),
      disturbed: disturbed.slice(0, MAX_NOTES),
      notes: [
        ...truncationNote(services.length, 'changed uses'),
        ...truncationNote(risks.length, 'risks'),
        ...truncationNote(disturbed.length, 'disruptions'),
        ...truncationNote(remarks.length, 'notes'),
        ...truncationNote(diagnostics.length, 'errors and warnings'),
        ...remarks.slice(0, MAX_NOTES),
        ...diagnostics.slice(0, MAX_NOTES).map(asNote),
      ],
      diagnostics: diagnostics.slice(0, MAX_NOTES),
      changes: [...changes],
    };
  }

  #follow(body: RunEvent): void {
    this.#view = follow(this.#view, { seq: 0, at: 0, body });
  }

  #plan(planned: RunEventOf<'planned'>): void {
    const { instance, outcome, changes, drains, warnings, fault } = planned;
    const node = this.#nodes.get(instance);
    const host = node?.job?.hosts[0] ?? partsOfInstance(instance).host;
    const use = jobOf(instance) === undefined ? partsOfInstance(instance).use : titleOf(instance);
    this.#instances.set(instance, { host, outcome, catalog: node?.catalog ?? null, said: plannedFingerprint(planned) });
    if (warnings.length > 0 || outcome === 'failed') this.#follow({ ...planned, changes: [], simulated: null });
    if (fault?.code === 'deferred') this.#deferred.add(host);
    if (outcome !== 'changed') return;
    this.#changed.add(host);
    if (drains) this.#drained.set(use, [...(this.#drained.get(use) ?? []), host]);
    for (const change of changes) this.#changes.add({ host, use, change, installed: node?.installed });
  }
}

const truncationNote = (count: number, what: string): PlanPage['notes'] =>
  count > MAX_NOTES ? [{ about: 'warning', note: `only ${MAX_NOTES} of ${count} ${what} are listed here` }] : [];

const rankOf = (diagnostic: Diagnostic): number =>
  diagnostic.severity === 'error' ? 0 : needsAttention(diagnostic) ? 1 : 2;

const asNote = ({ subject, message, hosts, code }: Diagnostic): PlanPage['notes'][number] =>
  hosts.length === 0
    ? { about: subject, note: message, code }
    : { about: summariseHosts(hosts).text, note: `${subject}: ${message}`, code };
