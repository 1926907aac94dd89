import type { AssignmentId, Change, FromAgent, Report, ReportOf, ToAgent, ToAgentOf } from '@rolecall/protocol';
import { partsOfAssignment } from '@rolecall/protocol/id-parts';
import type { Catalogs, Resource } from './catalogs.ts';

interface WorkDeps {
  readonly send: (message: FromAgent) => void;
  readonly report: (body: Report) => void;
  readonly onJob: (job: string) => void;
}

/** Returns a simulated duration for a resource or command, in ms. */
const tookMs = (): number => 20 + Math.random() * 60;

/** Simulates plans and applies. Every resource is absent before its catalog is applied and present afterwards. */
export class SimulatedWork {
  readonly #catalogs: Catalogs;
  readonly #channel: WorkDeps;
  readonly #applied = new Set<string>();
  readonly #finished = new Set<string>();
  readonly active = new Set<AssignmentId>();

  constructor(catalogs: Catalogs, channel: WorkDeps) {
    this.#catalogs = catalogs;
    this.#channel = channel;
  }

  take(message: ToAgent): void {
    if (message.type === 'catalog') this.#catalogs.give(message.content);
    else if (message.type === 'plan') void this.#plan(message);
    else if (message.type === 'apply') void this.#apply(message);
    else if (message.type === 'cancel') this.#finish(message.assignment, 'cancelled', 0, 0);
    else if (message.type === 'command') {
      const { command } = message;
      setTimeout(() => this.#channel.report({ report: 'command', command, exitCode: 0, signal: null }), tookMs());
    }
  }

  async #plan({ id, catalog }: ToAgentOf<'plan'>): Promise<void> {
    const part = { type: 'planned' as const, id, last: true };
    try {
      const resources = await this.#catalogs.get(catalog);
      const changes = this.#changesTo(catalog, resources);
      this.#channel.send({ ...part, changes, okCount: resources.length - changes.length, warnings: [] });
    } catch (error) {
      const fault = { code: 'unreachable', message: (error as Error).message } as const;
      this.#channel.send({ ...part, changes: [], okCount: 0, fault });
    }
  }

  async #apply({ assignment, catalog }: ToAgentOf<'apply'>): Promise<void> {
    if (this.#finished.has(assignment)) return;
    const resources = await this.#catalogs.get(catalog).catch(() => undefined);
    // Like a real agent, drop the work if the fetch fails. The controller sends it again.
    if (resources === undefined || this.active.has(assignment) || this.#finished.has(assignment)) return;
    this.active.add(assignment);
    const { stage, instance } = partsOfAssignment(assignment);
    if (stage === 'job') this.#channel.onJob(instance);
    this.#channel.report({ report: 'accepted', assignment });
    setTimeout(() => {
      const changes = this.#changesTo(catalog, resources);
      this.#applied.add(catalog);
      for (const change of changes)
        this.#channel.report({ report: 'resource', assignment, change, outcome: 'changed', durationMs: 3 });
      const outcome = changes.length > 0 ? 'changed' : 'ok';
      this.#finish(assignment, outcome, resources.length - changes.length, changes.length);
    }, tookMs());
  }

  #changesTo(catalog: string, resources: readonly Resource[]): Change[] {
    if (this.#applied.has(catalog)) return [];
    return resources.map(({ kind, key, source }, index) => ({
      index,
      kind,
      key,
      action: 'create',
      differences: [],
      source,
    }));
  }

  #finish(
    assignment: ReportOf<'finished'>['assignment'],
    outcome: ReportOf<'finished'>['outcome'],
    ok: number,
    changed: number,
  ): void {
    if (this.#finished.has(assignment)) return;
    this.#finished.add(assignment);
    this.active.delete(assignment);
    const counts = { ok, changed, removed: 0, failed: 0, skipped: 0 };
    this.#channel.report({ report: 'finished', assignment, outcome, counts, disturbed: false });
  }
}
