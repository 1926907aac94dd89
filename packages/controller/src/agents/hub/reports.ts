import type { HostName, Report } from '@rolecall/protocol';
import type { HubListener } from '../../contract/hub.ts';
import type { StoreWrite } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import type { Decide } from '../../store/core/intake.ts';
import { type Mark, markOf, setMark } from '../../store/hosts/report-marks.ts';
import { CLOSE } from './close-code.ts';
import type { Link } from './link.ts';
import { ownerOfReport } from './owner.ts';
import { Refusal } from './refusal.ts';

/** Turns reports into writes, so that each takes effect exactly once. Use it only in the intake's jobs. */
export class Reports {
  readonly #database: Database;
  readonly #listeners: ReadonlySet<HubListener>;
  /** Each host's position, including the reports in the commit that is being prepared. */
  readonly #marks = new Map<HostName, Mark>();

  constructor(database: Database, listeners: ReadonlySet<HubListener>) {
    this.#database = database;
    this.#listeners = listeners;
  }

  async markOf(host: HostName): Promise<Mark | undefined> {
    return this.#marks.get(host) ?? markOf(this.#database, host);
  }

  setMark(host: HostName, mark: Mark): StoreWrite {
    this.#marks.set(host, mark);
    return { ...setMark(host, mark), onSettled: ({ status }) => status === 'rejected' && this.#marks.delete(host) };
  }

  /**
   * Returns a function that returns the writes for a report, or none for a duplicate. That function throws a `Refusal`
   * on a sequence gap, or if the work belongs to another host.
   */
  async load(
    { host, epoch }: Pick<Link, 'host' | 'epoch'>,
    { seq, body }: { readonly seq: number; readonly body: Report },
  ): Promise<Decide> {
    const stored = await this.markOf(host);
    const owner = await ownerOfReport(this.#database, body);
    return () => {
      const mark = this.#marks.get(host) ?? stored;
      if (mark === undefined || mark.epoch !== epoch)
        throw new Refusal(CLOSE.gap, 'the report belongs to an abandoned journal');
      if (seq <= mark.seq) return [];
      if (seq > mark.seq + 1) throw new Refusal(CLOSE.gap, `expected report ${mark.seq + 1}, got ${seq}`);
      refuseForeign(host, owner);
      return [...this.#effectsOf(host, body), this.setMark(host, { epoch, seq })];
    };
  }

  #effectsOf(host: HostName, report: Report): readonly StoreWrite[] {
    const writes: StoreWrite[] = [];
    try {
      for (const listener of this.#listeners) writes.push(...listener.report(host, report));
    } catch (reason) {
      for (const write of writes) write.onSettled?.({ status: 'rejected', reason });
      throw reason;
    }
    return writes;
  }
}

export function refuseForeign(host: HostName, owner: HostName | undefined): void {
  if (owner === undefined || owner === host) return;
  throw new Refusal(CLOSE.notAllowed, `this work was not assigned to ${host}`);
}
