import { setTimeout as pause } from 'node:timers/promises';
import type { SideEffects } from '@rolecall/protocol';
import { commandsIn, stopsInCommand } from '@rolecall/protocol/command-stops';
import { MAX_SIDE_EFFECTS } from '@rolecall/protocol/limits';
import type { Host } from '@rolecall/resources';
import type { ActivityReader } from '../../facts/activity/activity.ts';
import type { Activity, OpenPort } from '../../state/activity.ts';
import type { BoundResource } from '../engine/bound.ts';
import type { SnapshotRecord } from '../snapshots/record.ts';
import { type ChangedLines, changedLines } from './changed-lines.ts';
import { unannounced, unitOf } from './unannounced.ts';

export interface SideEffectCheckOptions {
  readonly reader: ActivityReader;
  readonly before: Activity;
  readonly written: readonly BoundResource[];
  readonly mayStop: readonly string[];
  readonly host: Host;
  snapshots(): Promise<readonly SnapshotRecord[]>;
}

/** How long a service or a container gets to come back. The controller waits for ports, after the role's probes. */
const RETURN_MS = 15_000;
const POLL_MS = 500;
/** Matches the engine as a program, but not as part of another name, such as `rolecall-guard-docker`. */
export const RUNS_CONTAINERS =
  /^\s*ExecStart\w*=(.*[\s/='"]|[-+@!]*)(docker|podman)(-compose)? (.* )?(run|start|up)\b/m;

export interface Comparison extends SideEffects {
  /** All ports that are closed, announced or not. Undefined if the host has rebooted. */
  readonly closed: readonly OpenPort[] | undefined;
}

const reboots = ({ resource: { kind, params } }: BoundResource): boolean =>
  kind === 'reboot' ||
  commandsIn(kind, params).some((command) => stopsInCommand(command).some(({ of }) => of === 'host'));

/** Compares a host with its state before an assignment's first write. */
export class SideEffectCheck {
  readonly #options: SideEffectCheckOptions;
  #lines: ChangedLines | undefined;

  constructor(options: SideEffectCheckOptions) {
    this.#options = options;
  }

  /** Compares again and again, for at most `limitMs`, while `shouldWait` returns true. */
  async poll(limitMs: number, shouldWait: (found: Comparison) => Promise<boolean> | boolean): Promise<Comparison> {
    const deadline = performance.now() + limitMs;
    let found = await this.#compare();
    while (performance.now() < deadline && (await shouldWait(found))) {
      await pause(POLL_MS);
      found = await this.#compare();
    }
    return found;
  }

  /** Returns undefined if there is nothing to report. */
  async result(mayWait: () => boolean): Promise<SideEffects | undefined> {
    const { closed: _, ...found } = await this.poll(
      RETURN_MS,
      ({ stopped }) => mayWait() && stopped.some(({ name }) => !/^(tcp|udp)\//.test(name)),
    );
    return found.stopped.length + found.unchecked.length === 0 ? undefined : found;
  }

  async #compare(): Promise<Comparison> {
    const { reader, before, written, mayStop } = this.#options;
    const losses = await reader.lostSince(before);
    if (losses === 'rebooted') {
      const unchecked = written.some(reboots) ? [] : ['anything: the host rebooted'];
      return { stopped: [], omitted: 0, unchecked, closed: undefined };
    }
    if (losses.ports.length > 0) this.#lines ??= await this.#readChangedLines();
    const ownsContainers = losses.containers.length > 0 && (await this.#managesContainers());
    const stopped = unannounced(before, losses, {
      written,
      mayStop: ownsContainers ? [...mayStop, 'container/*'] : mayStop,
      lines: this.#lines ?? { removed: [], added: [] },
    });
    return {
      stopped: stopped.slice(0, MAX_SIDE_EFFECTS),
      omitted: Math.max(0, stopped.length - MAX_SIDE_EFFECTS),
      unchecked: [...losses.unchecked],
      closed: losses.ports.filter(({ isOnLoopback }) => !isOnLoopback),
    };
  }

  /** Whether a changed service runs containers. Docker does not record which unit started one. */
  async #managesContainers(): Promise<boolean> {
    const { written, host } = this.#options;
    const units = written.filter(({ resource }) => resource.kind === 'service').flatMap(unitOf);
    if (units.length === 0) return false;
    const { stdout } = await host.query(['systemctl', 'show', '--property=ExecStart', '--', ...units]);
    // A removed unit is only known from its declaration.
    const declared = written.flatMap(({ resource }) =>
      resource.kind === 'unit' ? String(resource.params.content) : [],
    );
    return [stdout, ...declared].some((text) => RUNS_CONTAINERS.test(text));
  }

  /** A file that cannot be read explains nothing, so its port is reported. */
  async #readChangedLines(): Promise<ChangedLines> {
    const files: (ChangedLines | undefined)[] = [];
    for (const snapshot of await this.#options.snapshots().catch(() => []))
      files.push(await changedLines(this.#options.host, snapshot).catch(() => undefined));
    return { removed: files.flatMap((file) => file?.removed ?? []), added: files.flatMap((file) => file?.added ?? []) };
  }
}
