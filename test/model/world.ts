import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openRuns } from '../../packages/controller/src/store/runs/runs.ts';
import { LiveController } from '../../packages/controller/src/testing/live-controller.ts';
import { LiveHost } from '../browser/live-host.ts';
import { type Receiver, startReceiver } from '../workflow/receiver.ts';
import { Background } from './background.ts';
import { Branch } from './branch.ts';
import { Client } from './client.ts';
import type { Releases } from './releases.ts';
import type { Host } from './steps.ts';

const MAX_TICKS = 30;
/** Only guards against a hang. */
const TIMEOUT_MS = 120_000;

/** Polls without a pause, so `condition` must make a request. */
export async function until(what: string, condition: () => Promise<boolean>): Promise<void> {
  const deadline = performance.now() + TIMEOUT_MS;
  while (!(await condition())) if (performance.now() > deadline) throw new Error(`Timed out waiting until ${what}`);
}

/** A real controller with its fake hosts, a branch and a webhook receiver. */
export class World {
  readonly hosts = new Map<Host, LiveHost>();
  readonly releases: Releases;
  readonly branch: Branch;
  /** Runs give up on an offline host at once, unless this is changed. */
  readonly offlineTimeouts = { othersMs: 0, lastMs: 0 };
  /** The time that schedules and retries see, in epoch milliseconds. */
  now = Date.parse('2030-01-02T00:00Z');
  /** The commands that the hosts have run since this was last emptied. */
  readonly commands: string[] = [];
  readonly seenRuns = new Set<string>();
  controller!: LiveController;
  client!: Client;
  receiver!: Receiver;
  readonly #offline = new Set<Host>();
  readonly #background = new Background();
  readonly #directory = mkdtempSync(join(tmpdir(), 'rolecall-model-'));

  constructor(releases: Releases) {
    this.releases = releases;
    this.branch = new Branch(releases);
  }

  async open(): Promise<void> {
    this.receiver = await startReceiver();
    const integrations = join(this.#directory, 'integrations.json');
    const notifications = [{ name: 'test', type: 'webhook', url: this.receiver.url }];
    writeFileSync(integrations, JSON.stringify({ notifications }));
    const { repeat, runTask } = this.#background;
    const { offlineTimeouts, branch: mirror, releases } = this;
    const now = () => this.now;
    const seams = { now, repeat, runTask, offlineTimeouts, mirror, openEvaluator: releases.openEvaluator };
    this.controller = await LiveController.open({ integrations, seams, now });
    this.client = new Client(this.controller);
    await this.enroll('a');
    await this.enroll('b');
  }

  host(name: Host): LiveHost {
    const host = this.hosts.get(name);
    if (host === undefined) throw new Error(`${name} is not enrolled`);
    return host;
  }

  async enroll(name: Host): Promise<void> {
    const token = { labels: { tier: 'app' }, ...(name === 'c' && { automatic: true }) };
    const host = await LiveHost.open(this.controller, name, this.hosts.size + 1, token);
    host.agent.behaviour.changed = ({ kind, key }) => kind === 'command' && this.commands.push(key);
    this.hosts.set(name, host);
    await this.#awaitConnections();
  }

  async disconnect(name: Host): Promise<void> {
    this.#offline.add(name);
    this.host(name).cut();
    await this.#awaitConnections();
  }

  async reconnect(name: Host): Promise<void> {
    this.#offline.delete(name);
    await this.host(name).link();
    await this.#awaitConnections();
  }

  async restart(): Promise<void> {
    await this.#stop();
    await this.controller.start();
    this.client = new Client(this.controller);
    for (const [name, host] of this.hosts) if (!this.#offline.has(name)) await host.link();
    await this.#awaitConnections();
  }

  /** Runs the background work until a whole tick has had no effect. */
  async settle(): Promise<void> {
    let before = await this.#progress();
    for (let ticks = 0; ticks < MAX_TICKS; ticks++) {
      await this.#background.tick(() => this.#awaitRuns());
      const after = await this.#progress();
      if (after === before) return;
      before = after;
    }
    throw new Error(`The controller is still busy after ${MAX_TICKS} ticks`);
  }

  async close(): Promise<void> {
    await this.#stop();
    await this.controller?.close();
    this.receiver?.close();
    rmSync(this.#directory, { recursive: true });
  }

  async #awaitRuns(): Promise<void> {
    for (const { run } of await this.controller.inStore(openRuns)) await this.client.events(run);
  }

  /** Returns the number of rows that the controller has written. */
  #progress(): Promise<number | undefined> {
    return this.controller.inStore(async ({ writes, query }) => {
      await writes.flush();
      return (await query.selectNoFrom(({ fn }) => fn<number>('total_changes').as('rows')).executeTakeFirst())?.rows;
    });
  }

  async #stop(): Promise<void> {
    this.client?.close();
    const stopped = this.controller?.stop();
    // Fake hosts ignore the request to leave, and the controller would give them two seconds.
    for (const host of this.hosts.values()) host.cut();
    await stopped;
  }

  #awaitConnections(): Promise<void> {
    return until('the controller knows the facts and the connection of each host', async () =>
      (await this.client.call('hosts.list')).every(
        ({ name, linked, os }) => os !== null && linked !== this.#offline.has(name as Host),
      ),
    );
  }
}
