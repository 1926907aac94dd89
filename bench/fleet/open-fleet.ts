import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { Agents } from './agents.ts';
import { Controller } from './controller.ts';
import { enrolHosts } from './enroll.ts';
import type { Fleet } from './fleet.ts';
import { Relay } from './relays.ts';

/** Number of hosts enrolled per token. */
const BATCH_SIZE = 500;
const TOKEN_MS = 600_000;
export const CONNECT_TIMEOUT_S = 1_800;

export interface OpenFleet extends Fleet {
  /** The controller's memory without any connections, in bytes. */
  readonly emptyBytes: number;
  close(): Promise<void>;
}

/** Starts a controller, enrolls any hosts missing from the directory, and connects all agents. */
export async function openFleet(
  folder: string,
  hosts: number,
  port: number,
  say: (line: string) => void,
  relayCount = 0,
  measuresMemory = true,
): Promise<OpenFleet> {
  mkdirSync(folder, { recursive: true });
  const controller = new Controller(folder, port);
  const relays = Array.from({ length: relayCount }, (_, index) => new Relay(controller, folder, index + 1));
  let agents: Agents | undefined;
  const close = async (): Promise<void> => {
    await agents?.end();
    for (const relay of relays) await relay.kill();
    await controller.end('SIGTERM');
  };
  try {
    await controller.start();
    for (const relay of relays) await relay.start();
    const identities = await enrolMissing(controller, relays, folder, hosts, say);
    const connect = async (): Promise<Agents> => {
      const starting = new Agents({ folder, port, ca: join(folder, 'data/ca/ca.crt'), identities, count: hosts });
      agents = starting;
      await starting.linked(CONNECT_TIMEOUT_S);
      await waitUntilIdle(controller, hosts);
      return starting;
    };
    if (measuresMemory) {
      say(`${hosts} hosts: reporting facts`);
      await (await connect()).end();
      // Restart, so that memory left over from enrollment and the first facts is not counted.
      await controller.end('SIGTERM');
      await controller.start();
      for (const relay of relays) await relay.connected();
    }
    const emptyBytes = await controller.memory();
    say(`${hosts} hosts: linking`);
    const linked = await connect();
    return { hosts, controller, relays, agents: linked, folder, say, emptyBytes, close };
  } catch (error) {
    await close();
    throw error;
  }
}

/** Enrolls the missing hosts and returns the path of the identities file. */
export async function enrolMissing(
  controller: Controller,
  relays: readonly Relay[],
  folder: string,
  hosts: number,
  say: (line: string) => void,
): Promise<string> {
  const file = join(folder, 'identities');
  if (!existsSync(file)) writeFileSync(file, '', { mode: 0o600 });
  const enrolledCount = readFileSync(file, 'utf8').split('\n').length - 1;
  const place = { port: controller.port, ca: controller.ca };
  const batchSize = Math.min(BATCH_SIZE, Math.ceil(hosts / Math.max(1, relays.length)));
  for (let from = enrolledCount; from < hosts; from += batchSize) {
    say(`${hosts} hosts: ${from} enrolled`);
    const relay = relays[Math.floor(from / batchSize) % Math.max(1, relays.length)];
    const indexes = Array.from({ length: Math.min(batchSize, hosts - from) }, (_, i) => from + i);
    const { line } = await controller.call('enroll.create', {
      labels: {},
      ttlMs: TOKEN_MS,
      uses: indexes.length,
      relay: relay?.name,
    });
    const token = /\/join\/(\S+)/.exec(line)?.[1] ?? '';
    const made = await enrolHosts({ ...place, relay: relay?.url }, token, indexes);
    appendFileSync(file, made.map((identity) => `${JSON.stringify(identity)}\n`).join(''));
  }
  return file;
}

/** Waits until the controller has stored the data from the new connections and gone idle. */
export async function waitUntilIdle(controller: Controller, hosts: number): Promise<void> {
  const busyMs = Math.min(300, 100 + hosts / 50);
  for (let i = 0; i < 60; i++) {
    const before = controller.cpuMs;
    await pause(1_000);
    if (controller.cpuMs - before < busyMs) return;
  }
}
