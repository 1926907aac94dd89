import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { OutputStream } from '@rolecall/protocol/output-frame';
import { ResourceError } from '@rolecall/resources/error';
import { writeDurably } from '../../durable.ts';
import type { Accounts } from '../accounts.ts';
import type { Boot } from '../boot.ts';
import type {
  CommandId,
  CommandResult,
  Commands,
  OnOutput,
  OperatorCommand,
  Settled,
  StreamSpool,
} from '../contract.ts';
import { KEYBOARD, RESULT, type StepResult } from '../runner/request.ts';
import { follow, readResult } from './follow.ts';
import { type Mount, mountsOf, removeLeftMountPoint } from './mounts.ts';
import { emitOutputFrom } from './output.ts';
import { belongsTo, type CommandPaths, commandPathsOf, type Folders, inMemory, withRecordedUnit } from './paths.ts';
import { type CommandRecord, createRecord, isNearlyFull, readRecords, removeCommandPaths } from './record.ts';
import { requestFor, withdrawRequest, writeRunnerRequest } from './request.ts';
import { SegmentReader } from './segment-reader.ts';
import { isGone, type RunnerArgv, signalRunner, startUnit } from './unit.ts';

export interface CommandsOptions {
  readonly folders: Folders;
  /** For example `['/opt/rolecall/current/node', '/var/lib/rolecall/runner.cjs']`. */
  readonly runner: RunnerArgv;
  readonly accounts: Accounts;
  readonly boot: Boot;
  /** Replaces systemd-run in tests. */
  readonly startUnit?: typeof startUnit;
}

/** The capacity of each stream's spool in memory. /run is small. */
const MEMORY_SPOOL_BYTES = 4 * 1024 * 1024;

/** systemd normally removes its mount points immediately. Only a heavily loaded machine takes this long. */
const UNMOUNT_TIMEOUT_MS = 10_000;
const UNMOUNT_POLL_MS = 50;
/** Slower polling for a package manager that a previous agent started, which may run for minutes. */
const UNMOUNT_SLOW_POLL_MS = 1_000;

/** Loads this host's commands, including those that a previous agent started, and cleans up after a power failure. */
export async function openCommands(options: CommandsOptions): Promise<Commands> {
  const commands = new UnitCommands(options);
  await commands.clear();
  return commands;
}

class UnitCommands implements Commands {
  readonly #options: CommandsOptions;
  /** Every command that has been started and not yet forgotten. */
  readonly #records: Map<CommandId, CommandRecord>;
  /** Serializes commands with mounts, because one finishing would remove the other's mount point. */
  #mounting: Promise<unknown> = Promise.resolve();

  constructor(options: CommandsOptions) {
    this.#options = options;
    this.#records = new Map(
      [options.folders, inMemory(options.folders)].flatMap(readRecords).map((record) => [record.id, record]),
    );
  }

  /** Forgets commands that never started, and removes unused mount points. */
  async clear(): Promise<void> {
    for (const record of [...this.#records.values()]) {
      const places = this.#placesOf(record.id);
      if (readResult(places) === undefined && withdrawRequest(places)) this.#drop(record.id);
      if (record.mountPoints.length > 0) await this.#clearMounts(record, places.unit);
    }
  }

  async #clearMounts({ mountPoints }: CommandRecord, unit: string): Promise<void> {
    if (await isGone(unit)) return mountPoints.forEach(removeLeftMountPoint);
    const before = this.#mounting;
    this.#mounting = before.then(() => untilGone(unit, Number.POSITIVE_INFINITY, UNMOUNT_SLOW_POLL_MS)).catch(() => {});
  }

  async run(
    id: CommandId,
    command: OperatorCommand,
    hide: readonly string[],
    onOutput: OnOutput,
  ): Promise<CommandResult> {
    if (command.bind === undefined) return this.#run(id, command, hide, onOutput);
    const before = this.#mounting;
    const run = before.then(() => this.#run(id, command, hide, onOutput));
    this.#mounting = run.catch(() => {});
    return run;
  }

  async #run(
    id: CommandId,
    command: OperatorCommand,
    hide: readonly string[],
    onOutput: OnOutput,
  ): Promise<CommandResult> {
    const program = command.argv[0];
    if (program === undefined) throw new ResourceError('bad_command', 'a command requires a program name');
    const mounts = mountsOf(command.bind);
    const record = this.#recordOf(id, program, command, mounts);
    await this.#start(record, command, hide, mounts);
    const settled = await this.settle(id, onOutput);
    if (settled.is === 'ended') return settled.completed;
    throw new ResourceError(
      'command_lost',
      `the outcome of ${program} is unknown: it ended without reporting a result`,
      {
        command: program,
        hint: 'Its runner process was killed. Check what the command did, then apply again.',
      },
    );
  }

  #recordOf(id: CommandId, program: string, command: OperatorCommand, mounts: readonly Mount[]): CommandRecord {
    const mountPoints = mounts.filter(({ isMade }) => isMade).map(({ to }) => to);
    const { boot, folders } = this.#options;
    const spool = { streamed: command.streamed, inMemory: command.worksOnFullDisk && isNearlyFull(folders) };
    return { id, program, bootId: boot.id, tty: command.tty ?? false, mountPoints, ...spool };
  }

  async #start(
    record: CommandRecord,
    command: OperatorCommand,
    hide: readonly string[],
    mounts: readonly Mount[],
  ): Promise<void> {
    const places = this.#placesOf(record.id, record);
    const user = await this.#options.accounts.user(command.user ?? 'root');
    createRecord(record, places);
    this.#records.set(record.id, record);
    try {
      const maxSpoolBytes = record.inMemory === true ? MEMORY_SPOOL_BYTES : undefined;
      writeRunnerRequest({ ...requestFor(command, user, hide, places.spool), maxSpoolBytes }, places);
      const problem = await (this.#options.startUnit ?? startUnit)(places, this.#options.runner, command, mounts);
      // If the runner has taken the request, the command is running despite the problem, so its result counts.
      if (problem !== undefined && withdrawRequest(places)) throw notStarted(record, problem);
    } catch (thrown) {
      this.#drop(record.id);
      throw thrown;
    }
  }

  async startedFor(work: string): Promise<readonly CommandId[]> {
    return this.#idsOf(work).sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  }

  async settle(id: CommandId, onOutput: OnOutput): Promise<Settled> {
    const record = this.#recordFor(id);
    const places = this.#placesOf(id);
    const settled = await follow(record, places, this.#options.boot.id, onOutput);
    // Withdraw the request, so that a delayed start can't run it after it was declared lost.
    if (settled.is === 'lost') withdrawRequest(places);
    if (record.mountPoints.length > 0) await untilGone(places.unit, UNMOUNT_TIMEOUT_MS, UNMOUNT_POLL_MS);
    return settled;
  }

  async replay(id: CommandId, stream: OutputStream, from: number, onOutput: OnOutput): Promise<void> {
    if (this.#recordFor(id).streamed === true) return;
    await emitOutputFrom(this.#placesOf(id).spool, id, stream, from, onOutput);
  }

  spoolOf(id: CommandId, stream: OutputStream): StreamSpool {
    this.#recordFor(id);
    return new SegmentReader(this.#placesOf(id).spool, stream);
  }

  keyboardOf(id: CommandId): string {
    return join(this.#placesOf(id).memory, KEYBOARD);
  }

  async cancel(id: CommandId): Promise<void> {
    this.#recordFor(id);
    const places = this.#placesOf(id);
    if (readResult(places) !== undefined) return;
    if (!withdrawRequest(places)) return signalRunner(places.unit);
    const cancelled: StepResult = { exitCode: null, signal: 'SIGTERM', timedOut: false };
    writeDurably(join(places.spool, RESULT), JSON.stringify(cancelled));
  }

  async forget(work: string): Promise<void> {
    for (const id of this.#idsOf(work)) {
      const places = this.#placesOf(id);
      if (readResult(places) === undefined && !(await isGone(places.unit))) {
        throw new ResourceError('command_running', `cannot discard the output of command ${id} while it is running`);
      }
      this.#drop(id);
    }
  }

  #idsOf(work: string): CommandId[] {
    return [...this.#records.keys()].filter((id) => belongsTo(id, work));
  }

  #recordFor(id: CommandId): CommandRecord {
    const record = this.#records.get(id);
    if (record === undefined)
      throw new ResourceError('unknown_command', `command ${id} was never started on this host`);
    return record;
  }

  #placesOf(id: CommandId, record = this.#records.get(id)): CommandPaths {
    const { folders } = this.#options;
    return withRecordedUnit(commandPathsOf(id, record?.inMemory === true ? inMemory(folders) : folders));
  }

  #drop(id: CommandId): void {
    removeCommandPaths(this.#placesOf(id));
    this.#records.delete(id);
  }
}

const notStarted = ({ program }: CommandRecord, problem: string): ResourceError =>
  new ResourceError('command_not_started', `failed to start ${program}: ${problem}`, { command: program });

/** Waits for a unit to exit. The result is written just before systemd removes the unit's mounts. */
async function untilGone(unit: string, timeoutMs: number, pollMs: number): Promise<void> {
  const deadline = performance.now() + timeoutMs;
  while (!(await isGone(unit)) && performance.now() < deadline) await sleep(pollMs);
}
