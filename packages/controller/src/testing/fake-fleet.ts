import { setImmediate as turn } from 'node:timers/promises';
import type { Answer, Ask, Catalog, HostName, InstanceId, Sha256, ToAgentOf } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Link } from '../agents/hub/link.ts';
import { storeReport } from '../agents/hub/reports.ts';
import type { Blobs } from '../content/blobs/blobs.ts';
import type { HostPlanRequest, Hub, HubListener, Planned } from '../contract/hub.ts';
import { commit } from '../store/commit.ts';
import type { Database } from '../store/database.ts';
import { Intake } from '../store/intake.ts';
import { markOf, setMark } from '../store/report-marks.ts';
import type { FakeAgent, Uplink } from './fake-agent.ts';

type SentMessage = Parameters<Hub['send']>[1];

/**
 * An in-memory hub that connects one controller to fake agents, which outlive it. It stores reports like the real hub.
 */
export class FakeHub implements Hub, Uplink {
  readonly agents: ReadonlyMap<HostName, FakeAgent>;
  /** One entry per plan request. */
  readonly plans: InstanceId[] = [];
  /** Messages sent to connected hosts. */
  readonly sent: { readonly host: HostName; readonly message: SentMessage }[] = [];
  /** Error messages of rejected reports. */
  readonly refused: string[] = [];
  readonly #database: Database;
  readonly #blobs: Blobs;
  readonly #listeners = new Set<HubListener>();
  readonly #intake: Intake<HostName>;
  #dead = false;

  constructor(database: Database, blobs: Blobs, agents: ReadonlyMap<HostName, FakeAgent>) {
    this.#database = database;
    this.#blobs = blobs;
    this.agents = agents;
    this.#intake = new Intake(database, {
      refused: (host, error) => this.#refuse(host, error),
      failed: (hosts, error) => {
        for (const host of hosts) this.#refuse(host, error);
      },
    });
  }

  isLinked(host: HostName): boolean {
    return this.agents.get(host)?.uplink === this;
  }

  revisionOf(): undefined {
    return undefined;
  }

  async question(host: HostName, asks: readonly Ask[]): Promise<readonly Answer[]> {
    await turn();
    return Promise.all(asks.map(async (ask) => this.#connectedAgent(host).behaviour.answer(ask)));
  }

  async plan(host: HostName, { instance, catalog }: HostPlanRequest): Promise<Planned> {
    this.plans.push(instance);
    await turn();
    const desired = this.#read(host, catalog);
    const changes = this.#connectedAgent(host).compare(desired);
    return { changes, okCount: desired.resources.length - changes.length, warnings: [], simulated: null };
  }

  send(host: HostName, message: SentMessage): boolean {
    if (!this.isLinked(host)) return false;
    this.sent.push({ host, message });
    setImmediate(() => this.#arrive(host, message));
    return true;
  }

  listen(listener: HubListener): void {
    this.#listeners.add(listener);
  }

  /** Connects a host: agrees on the report sequence number, then has the agent resend unacknowledged reports. */
  link(host: HostName): void {
    const agent = this.agents.get(host);
    if (agent === undefined || this.#dead) return;
    agent.uplink = this;
    const { epoch } = agent;
    const mark = markOf(this.#database, host);
    const acknowledged = mark?.epoch === epoch ? mark.seq : agent.firstUnacknowledged - 1;
    if (mark?.epoch !== epoch) commit(this.#database, setMark(host, { epoch, seq: acknowledged }));
    agent.acknowledge(acknowledged);
    for (const listener of this.#listeners) listener.linked(host);
    agent.sendKept();
  }

  unlink(host: HostName): void {
    const agent = this.agents.get(host);
    if (agent?.uplink !== this) return;
    agent.uplink = undefined;
    for (const listener of this.#listeners) listener.unlinked(host);
  }

  /** Simulates a controller crash: all traffic stops and no listener is notified. */
  die(): void {
    this.#dead = true;
    for (const agent of this.agents.values()) if (agent.uplink === this) agent.uplink = undefined;
  }

  deliver(host: HostName, epoch: string, report: Parameters<Uplink['deliver']>[2]): void {
    const acknowledge = () => {
      if (this.isLinked(host)) this.agents.get(host)?.acknowledge(report.seq);
    };
    const store = () => {
      if (!this.isLinked(host)) return undefined;
      storeReport(this.#database, this.#listeners, { host, epoch } as Link, report);
      return acknowledge;
    };
    this.#intake.add({ sender: host, from: 'agent', store });
  }

  #refuse(host: HostName, error: unknown): void {
    this.refused.push(`${host}: ${(error as Error).message}`);
    this.unlink(host);
  }

  catalogOf(host: HostName, { catalog }: ToAgentOf<'apply'>): Catalog {
    return this.#read(host, catalog);
  }

  #arrive(host: HostName, message: SentMessage): void {
    if (!this.isLinked(host)) return;
    const agent = this.#connectedAgent(host);
    if (message.type === 'apply') agent.apply(message);
    if (message.type === 'cancel') agent.cancel(message.assignment);
  }

  #read(host: HostName, catalog: Sha256): Catalog {
    if (!this.#blobs.isGranted(host, catalog)) throw new ControllerError('not_granted', `${host} may not have it`);
    return JSON.parse(Buffer.from(this.#blobs.get(catalog) ?? []).toString('utf8')) as Catalog;
  }

  #connectedAgent(host: HostName): FakeAgent {
    const agent = this.agents.get(host);
    if (agent?.uplink === this) return agent;
    throw new ControllerError('unreachable', `${host} disconnected before responding`);
  }
}
