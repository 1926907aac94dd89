import { setImmediate as turn } from 'node:timers/promises';
import type { Answer, Ask, Catalog, HostName, InstanceId, Sha256, ToAgentOf } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { Reports } from '../agents/hub/reports.ts';
import type { Blobs } from '../content/blobs/blobs.ts';
import type { HostPlanRequest, Hub, HubListener, Planned } from '../contract/hub.ts';
import { Mutex } from '../mutex.ts';
import { afterCommit, commit } from '../store/core/commit.ts';
import type { Database } from '../store/core/database.ts';
import { Intake } from '../store/core/intake.ts';
import type { FakeAgent, Uplink } from './fake-agent.ts';

type Connection = { readonly host: HostName };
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
  readonly #intake: Intake<Connection>;
  readonly #reports: Reports;
  readonly #connections = new Map<HostName, Connection>();
  /** Delivers messages in order, although a catalog has to be read first. */
  readonly #wire = new Mutex();
  #dead = false;

  constructor(database: Database, blobs: Blobs, agents: ReadonlyMap<HostName, FakeAgent>) {
    this.#database = database;
    this.#blobs = blobs;
    this.agents = agents;
    const refuse = ({ host }: Connection, error: unknown) => this.#refuse(host, error);
    this.#intake = new Intake(database, { refused: refuse, failed: refuse });
    this.#reports = new Reports(database, this.#listeners);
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
    const desired = await this.#read(host, catalog);
    const changes = this.#connectedAgent(host).compare(desired);
    return { changes, okCount: desired.resources.length - changes.length, warnings: [], simulated: null };
  }

  send(host: HostName, message: SentMessage): boolean {
    if (!this.isLinked(host)) return false;
    this.sent.push({ host, message });
    setImmediate(
      () =>
        void this.#wire
          .run(() => this.#arrive(host, message))
          .catch((error: unknown) => {
            if (!this.#dead) throw error;
          }),
    );
    return true;
  }

  listen(listener: HubListener): void {
    this.#listeners.add(listener);
  }

  /** Connects a host: agrees on the report sequence number, then has the agent resend unacknowledged reports. */
  async link(host: HostName): Promise<void> {
    const agent = this.agents.get(host);
    if (agent === undefined || this.#dead) return;
    await this.#intake.flush();
    const { epoch } = agent;
    const mark = await this.#reports.markOf(host);
    const acknowledged = mark?.epoch === epoch ? mark.seq : agent.firstUnacknowledged - 1;
    if (mark?.epoch !== epoch) await commit(this.#database, this.#reports.setMark(host, { epoch, seq: acknowledged }));
    agent.uplink = this;
    this.#connections.set(host, { host });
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
    const sender = this.#connections.get(host) ?? { host };
    const load = async () => {
      const decide = await this.#reports.load({ host, epoch }, report);
      return () => (this.isLinked(host) ? [...decide(), afterCommit(acknowledge)] : []);
    };
    this.#intake.add({ sender, from: 'agent', load });
  }

  #refuse(host: HostName, error: unknown): void {
    this.refused.push(`${host}: ${(error as Error).message}`);
    this.unlink(host);
  }

  async catalogOf(host: HostName, { catalog }: ToAgentOf<'apply'>): Promise<Catalog> {
    return this.#read(host, catalog);
  }

  async #arrive(host: HostName, message: SentMessage): Promise<void> {
    if (!this.isLinked(host)) return;
    const agent = this.#connectedAgent(host);
    if (message.type === 'apply') await agent.apply(message);
    if (message.type === 'cancel') agent.cancel(message.assignment);
  }

  async #read(host: HostName, catalog: Sha256): Promise<Catalog> {
    if (!(await this.#blobs.isGranted(host, catalog)))
      throw new ControllerError('not_allowed', `${host} may not have it`);
    return JSON.parse(Buffer.from((await this.#blobs.get(catalog)) ?? []).toString('utf8')) as Catalog;
  }

  #connectedAgent(host: HostName): FakeAgent {
    const agent = this.agents.get(host);
    if (agent?.uplink === this) return agent;
    throw new ControllerError('unreachable', `${host} disconnected before responding`);
  }
}
