import type {
  Answer,
  Ask,
  AssignmentId,
  Catalog,
  Change,
  Fault,
  HostName,
  Outcome,
  Report,
  ReportOf,
  ResourceId,
  ToAgentOf,
} from '@rolecall/protocol';
import { partsOfAssignment, resourceId } from '@rolecall/protocol/id-parts';
import { FakeLedger } from './fake-ledger.ts';

/** The value of a resource that was changed by hand. */
export const ALTERED = 'not as it should be';

type Apply = ToAgentOf<'apply'>;

/** The hub that an agent is connected to. */
export interface Uplink {
  deliver(host: HostName, epoch: string, report: { readonly seq: number; readonly body: Report }): void;
  catalogOf(host: HostName, apply: Apply): Promise<Catalog>;
}

export interface Interruption {
  readonly after: number;
  readonly outcome: 'failed' | 'cancelled';
  /** The resources that the host restores afterwards, as after a failed restart. */
  readonly undone?: readonly ResourceId[];
}

/** Hooks that control the fake host. They can be replaced at any time. */
export interface Behaviour {
  answer: (ask: Ask) => Answer | Promise<Answer>;
  /** Returns the error that an assignment should fail with, if any. */
  fault: (assignment: AssignmentId) => Fault | undefined;
  /** Stops an assignment partway, after a given number of changes. */
  interrupt?:
    | ((assignment: AssignmentId, changes: number) => Interruption | undefined | Promise<Interruption | undefined>)
    | undefined;
  /** Called for each change applied to the host. */
  changed?: (change: Change) => void;
  /** The assignment is paused until this resolves. */
  pause: (assignment: AssignmentId) => Promise<void>;
}

/**
 * An in-memory agent. Like a real one, it accepts each assignment once, keeps reports until they are acknowledged, and
 * tracks its host's state for planning. It survives controller restarts.
 */
export class FakeAgent {
  readonly host: HostName;
  readonly behaviour: Behaviour = {
    answer: () => ({ is: 'value', value: { connectMs: 1 } }),
    fault: () => undefined,
    pause: () => Promise.resolve(),
  };
  /** Executed assignments in order, including repeats. */
  readonly executed: AssignmentId[] = [];
  /** The output of each job's last command. */
  prints = '';
  /** The side effects that each assignment reports. */
  sideEffects: ReportOf<'finished'>['sideEffects'];
  epoch: string;
  uplink: Uplink | undefined;
  readonly #ledger = new FakeLedger();
  readonly #accepted = new Map<AssignmentId, ReportOf<'finished'> | 'open'>();
  readonly #cancels = new Map<AssignmentId, () => void>();
  readonly #unacknowledged: { readonly seq: number; readonly body: Report }[] = [];
  #seq = 0;
  #last: Promise<void> = Promise.resolve();

  constructor(host: HostName) {
    this.host = host;
    this.epoch = `epoch-of-${host}`;
  }

  /** Sequence number of the first unacknowledged report. */
  get firstUnacknowledged(): number {
    return this.#unacknowledged[0]?.seq ?? this.#seq + 1;
  }

  get lastSeq(): number {
    return this.#seq;
  }

  /** Resends the unacknowledged reports, as a real agent does after each handshake. */
  sendKept(): void {
    for (const report of this.#unacknowledged) this.uplink?.deliver(this.host, this.epoch, report);
  }

  acknowledge(seq: number): void {
    while ((this.#unacknowledged[0]?.seq ?? Number.POSITIVE_INFINITY) <= seq) this.#unacknowledged.shift();
  }

  /** Returns the changes needed to match a catalog, including removals of leftovers. */
  compare(catalog: Catalog): readonly Change[] {
    return this.#ledger.compare(catalog);
  }

  async apply(message: Apply): Promise<void> {
    const { assignment } = message;
    const taken = this.#accepted.get(assignment);
    if (taken !== undefined) {
      if (taken !== 'open') this.report(taken);
      return;
    }
    if (Date.now() > message.notAfter) {
      this.#finish(assignment, 'failed', false, {
        code: 'too_late',
        message: 'the assignment arrived after its deadline',
      });
      return;
    }
    const catalog = await this.uplink?.catalogOf(this.host, message);
    if (catalog === undefined || this.#accepted.has(assignment)) return;
    this.#accepted.set(assignment, 'open');
    this.report({ report: 'accepted', assignment });
    const cancelled = new Promise<'cancelled'>((resolve) => this.#cancels.set(assignment, () => resolve('cancelled')));
    this.#last = this.#last.then(async () => {
      const ended = await Promise.race([cancelled, this.behaviour.pause(assignment)]);
      await this.#execute(assignment, catalog, ended === 'cancelled');
    });
  }

  cancel(assignment: AssignmentId): void {
    const taken = this.#accepted.get(assignment);
    if (taken === 'open') this.#cancels.get(assignment)?.();
    else this.#finish(assignment, 'cancelled', false, undefined);
  }

  /** Appends a report to the journal, and sends it if connected. */
  report(body: Report): void {
    const report = { seq: ++this.#seq, body };
    this.#unacknowledged.push(report);
    this.uplink?.deliver(this.host, this.epoch, report);
  }

  /** Pauses all assignments until the returned function is called. */
  hold(): () => void {
    const { promise, resolve } = Promise.withResolvers<void>();
    this.behaviour.pause = () => promise;
    return resolve;
  }

  /** Simulates a manual change to a resource. */
  alter(resource: string): void {
    if (this.#ledger.has(resource)) this.bring(resource);
  }

  /** Simulates a resource that already exists with the wrong content. */
  bring(resource: string): void {
    this.#ledger.set(resource, ALTERED);
  }

  /** Returns true if the resource exists on the host. */
  has(resource: string): boolean {
    return this.#ledger.has(resource);
  }

  /** Returns the JSON parameters that a resource was written with, or `ALTERED`. */
  read(resource: string): string | undefined {
    return this.#ledger.get(resource);
  }

  /** Truncates the journal, as if the host had been restored from a snapshot. */
  rewind(): void {
    this.#unacknowledged.length = 0;
    this.#seq = 0;
  }

  /**
   * Acts as if another controller had acknowledged later reports, which happens when this one is restored from a
   * backup.
   */
  skipAhead(): void {
    this.#unacknowledged.length = 0;
    this.#seq += 5;
  }

  /** Starts a new journal epoch, discarding unacknowledged reports. */
  forget(): void {
    this.#unacknowledged.length = 0;
    this.epoch += '+';
  }

  /** Resolves when all assigned work is done. */
  idle(): Promise<void> {
    return this.#last;
  }

  async #execute(assignment: AssignmentId, catalog: Catalog, cancelled: boolean): Promise<void> {
    if (!cancelled) this.executed.push(assignment);
    const fault = cancelled ? undefined : this.behaviour.fault(assignment);
    const { run, stage } = partsOfAssignment(assignment);
    const compared = stage === 'converge' ? this.compare(catalog) : this.#ledger.differences(catalog);
    const changes = cancelled || fault !== undefined ? [] : compared;
    const interruption = changes.length > 0 ? await this.behaviour.interrupt?.(assignment, changes.length) : undefined;
    if (interruption !== undefined) {
      this.#stopHalfway(assignment, catalog, changes, interruption);
      return;
    }
    if (stage === 'converge' && !cancelled && fault === undefined) this.#ledger.settle(run, catalog, changes);
    for (const change of changes) {
      this.behaviour.changed?.(change);
      const outcome = change.action === 'remove' ? 'removed' : 'changed';
      this.report({ report: 'resource', assignment, change, outcome, durationMs: 1 });
    }
    const disturbed = changes.some(({ kind }) => kind === 'service');
    const done = changes.length > 0 ? 'changed' : 'ok';
    this.#finish(assignment, cancelled ? 'cancelled' : fault === undefined ? done : 'failed', disturbed, fault);
  }

  #stopHalfway(
    assignment: AssignmentId,
    catalog: Catalog,
    changes: readonly Change[],
    interruption: Interruption,
  ): void {
    const { after, outcome, undone } = interruption;
    const fault = outcome === 'failed' ? ({ code: 'file_failed', message: 'the disk is full' } as const) : undefined;
    const lasting = changes.slice(0, after).filter(({ kind, key }) => !undone?.includes(resourceId(kind, key)));
    this.#ledger.writeSome(partsOfAssignment(assignment).run, catalog, lasting);
    for (const [index, change] of changes.slice(0, fault ? after + 1 : after).entries()) {
      const written = change.action === 'remove' ? 'removed' : 'changed';
      this.report({
        report: 'resource',
        assignment,
        change,
        outcome: index < after ? written : 'failed',
        durationMs: 1,
      });
    }
    this.#finish(assignment, outcome, false, fault, undone && { undone: [...undone] });
  }

  #finish(assignment: AssignmentId, outcome: Outcome, disturbed: boolean, fault: Fault | undefined, more = {}): void {
    const counts = { ok: 0, changed: 0, removed: 0, failed: 0, skipped: 0 };
    const failure = fault === undefined ? {} : { fault };
    const output = partsOfAssignment(assignment).stage === 'job' ? { output: this.prints } : {};
    const effects = this.sideEffects && { sideEffects: this.sideEffects };
    const report = {
      report: 'finished',
      assignment,
      outcome,
      counts,
      disturbed,
      ...failure,
      ...output,
      ...effects,
      ...more,
    } as const;
    this.#accepted.set(assignment, report);
    this.report(report);
  }
}
