import { join } from 'node:path';
import { bundleSite } from '@rolecall/compiler/bundle-site';
import type { Answer, Ask, HealthReport, Input, RunEvent, RunId, Sha256 } from '@rolecall/protocol';
import { runHandlers } from '../api/runs/handlers.ts';
import type { Caller } from '../contract/handler.ts';
import type { Pace } from '../run/drive/options.ts';
import { openRuns } from '../store/runs/runs.ts';
import { copyTo } from '../store/testing/for-tests.ts';
import { Bed } from './bed.ts';
import { all, HOSTS, PACE, until } from './controller.ts';

type Request = Partial<Input<'runs.start'>>;
type HealthAsk = Extract<Ask, { readonly ask: 'health' }>;

export interface SiteOptions {
  readonly role?: 'static' | 'moving' | 'dependent' | 'cluster' | 'migrating' | 'deferred';
  readonly rollout?: object;
  readonly motd?: boolean;
}

export const OPERATOR: Caller = { operator: 'bob', access: 'admin', signal: new AbortController().signal };

/** Returns the report of a healthy host that runs `shop.service`. */
export const healthyReport = ({ withinMs }: Pick<HealthAsk, 'withinMs'>, restarts = 0): HealthReport => ({
  withinMs,
  rebooted: false,
  units: [{ name: 'shop.service', active: 'active', sub: 'running', restarts, oomKills: 0 }],
  listeners: [{ transport: 'tcp', port: 8080, loopback: false, unit: 'shop.service' }],
  errors: { count: 0, withinMs },
});

/** Rolls out releases of `sites/rollout.ts` to fake agents, under a clock that only moves when a test lets it. */
export class RolloutBed extends Bed {
  now = 0;
  /** How a host that has release 2 answers, if not like a healthy one. */
  misbehave: (host: string, ask: Ask) => Answer | undefined = () => undefined;
  readonly #bundles = new Map<string, Uint8Array>();
  readonly #pace = { ...PACE, proofMs: 1, patience: { othersMs: 60_000, lastMs: 60_000 }, now: () => this.now };

  /** Starts a test with release 1 on all hosts. */
  async start(options: SiteOptions = {}, pace: Partial<Pace> = {}): Promise<void> {
    this.now = Date.parse('2027-03-01T12:00Z');
    this.misbehave = () => undefined;
    await this.begin({ pace: { ...this.#pace, ...pace } });
    for (const [host, agent] of this.agents) agent.behaviour.answer = (ask) => this.#answer(host, ask);
    this.agent('a').prints = '1';
    await this.finish(await this.apply({ bundle: await this.site(1, options) }));
  }

  async site(release: number, { role, rollout = {}, motd = false }: SiteOptions = {}): Promise<Sha256> {
    const parameters = {
      release: `${release}`,
      role: role ?? 'plain',
      rollout: `:${JSON.stringify(rollout)}`,
      motd: `${motd}`,
    };
    const key = JSON.stringify(parameters);
    if (!this.#bundles.has(key)) {
      const bundled = await bundleSite(join(import.meta.dirname, 'sites/rollout.ts'), parameters);
      if (!bundled.ok) throw new Error(JSON.stringify(bundled.findings));
      this.#bundles.set(key, await bundled.content());
    }
    return this.controller.services.blobs.put(this.#bundles.get(key) as Uint8Array);
  }

  /** Plans and starts an apply. Without a bundle, it applies release 2. */
  async apply(request: Request = {}): Promise<RunId> {
    const { controller } = this;
    return controller.apply(await controller.plan({ ...request, bundle: request.bundle ?? (await this.site(2)) }));
  }

  async planNotes(request: Request = {}): Promise<readonly string[]> {
    const plan = await this.controller.plan({ ...request, bundle: request.bundle ?? (await this.site(2)) });
    return all(await this.controller.finished(plan), 'noted').map(({ note }) => note);
  }

  get api(): ReturnType<typeof runHandlers> {
    return runHandlers(this.controller.services, this.controller.runs);
  }

  /** Lets time pass until the condition holds. */
  passTime(condition: () => boolean | Promise<boolean>, what: string): Promise<void> {
    return until(async () => {
      if (await condition()) return true;
      this.now += 1_000;
      const { database, runs } = this.controller;
      for (const { run } of await openRuns(database)) (await runs.logOf(run)).changed.raise();
      return false;
    }, what);
  }

  /** Lets time pass until the run has finished, and returns its events. */
  async finish(run: RunId): Promise<readonly RunEvent[]> {
    await this.passTime(
      async () => (await openRuns(this.controller.database)).every((open) => open.run !== run),
      `the end of ${run}`,
    );
    return this.controller.finished(run);
  }

  /** Waits, without letting time pass, until the instance soaks. */
  soaking(run: RunId, instance: string): Promise<void> {
    const phase = async () => (await this.controller.runs.logOf(run)).state.instances.get(instance as never)?.phase;
    return until(async () => (await phase()) === 'soaking', `the soak of ${instance}`);
  }

  /** Opens a new controller on a copy of the store. Only the `linked` hosts reconnect, and it waits `offlineMs` for others. */
  async takeOver(file: string, linked = HOSTS, offlineMs = 60_000): Promise<void> {
    await this.end();
    this.file = file;
    await this.open({ pace: { ...this.#pace, patience: { othersMs: offlineMs, lastMs: offlineMs } }, linked });
  }

  /** Cuts the controller off, as a crash would, and returns a copy of its store at this moment. */
  async crash(): Promise<string> {
    const file = `${this.file}-crashed`;
    this.controller.hub.die();
    await copyTo(this.controller.database, file);
    return file;
  }

  /** Returns the release that runs on each host, such as `2111`. */
  releases(): string {
    return HOSTS.map((host) => this.#releaseOn(host)).join('');
  }

  #releaseOn(host: string): string | undefined {
    return /shop-(\d)/.exec(this.agent(host).read('service:shop') ?? '')?.[1];
  }

  #answer(host: string, ask: Ask): Answer {
    const special = this.#releaseOn(host) === '2' ? this.misbehave(host, ask) : undefined;
    if (special !== undefined) return special;
    if (ask.ask === 'journal') return { is: 'value', value: { lines: [{ text: 'out of connections' }] } };
    return { is: 'value', value: ask.ask === 'health' ? healthyReport(ask) : { status: 200, body: 'ok' } };
  }
}

/** Makes release 2 restart once every ten seconds on the given hosts. */
export const crashLoopOn =
  (...hosts: readonly string[]): RolloutBed['misbehave'] =>
  (host, ask) =>
    ask.ask === 'health' && hosts.includes(host)
      ? { is: 'value', value: healthyReport(ask, Math.floor(ask.withinMs / 10_000)) }
      : undefined;

/** Returns the steps of a run that show its order, such as `+a` for a change and `a healthy` for a verdict. */
export const stepsOf = (events: readonly RunEvent[]): readonly string[] =>
  events.flatMap((event) => {
    if (event.event === 'judged') return `${event.instance.slice(-1)} ${event.verdict}`;
    const isChange = event.event === 'assigned' && /\/shop[^/]*\/(converge|job)\//.test(event.assignment);
    return isChange ? `+${event.instance.replace('shop@', '')}` : [];
  });

export function rolloutBed(): RolloutBed {
  const bed = new RolloutBed();
  beforeAll(() => bed.make());
  afterEach(() => bed.end());
  afterAll(() => bed.dispose());
  return bed;
}
