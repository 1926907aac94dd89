import { setTimeout as pauseFor } from 'node:timers/promises';
import type { AssignmentId, InstanceId, LogChunk, RunId, StoredEvent } from '@rolecall/protocol';
import { parseDiagnostic, readable } from '@rolecall/protocol/diagnostic';
import { nodeOf, partsOfAssignment, titleOf } from '@rolecall/protocol/id-parts';
import type { Diagnostic } from '@rolecall/protocol/run-diagnostics';
import { type Client, RefusedError } from '../client/client.ts';
import { lastFrame } from '../views/carriage-returns.ts';
import { printable } from '../views/printable.ts';

const RETRY_MS = 1_000;
/** How long to keep reading after a job ends, because its last output can arrive slightly later. */
const DRAIN_MS = 500;
/** Longer lines are truncated. */
const MAX_LINE = 1_000;
const MAX_WARNINGS = 1_000;

/** Streams the output of running jobs line by line, reconnecting if the controller restarts. */
export class JobOutput {
  readonly #client: Client;
  readonly #run: RunId;
  readonly #print: (line: string) => void;
  readonly #open = new Map<InstanceId, AbortController>();
  /** Lines with a warning wait for the end of the run, because its recap usually lists them. */
  readonly #warnings: [InstanceId, string][] = [];
  #listed: readonly Diagnostic[] | undefined;

  constructor(client: Client, run: RunId, print: (line: string) => void) {
    this.#client = client;
    this.#run = run;
    this.#print = print;
  }

  see({ body }: StoredEvent): void {
    if (body.event === 'assigned' && partsOfAssignment(body.assignment).stage === 'job') this.#follow(body.assignment);
    if (body.event === 'ended') this.#end(body.instance);
  }

  /** Stops following all jobs. Prints the warnings that the run's result lacks, as when a job has failed. */
  close(listed: readonly Diagnostic[]): void {
    this.#listed = listed;
    for (const [node, line] of this.#warnings.splice(0)) this.#line(node, line);
    for (const node of [...this.#open.keys()]) this.#end(node);
  }

  #line(node: InstanceId, line: string): void {
    const { code, message } = line.startsWith('warning: ') ? parseDiagnostic(line) : { code: undefined, message: line };
    if (code !== undefined && this.#listed === undefined && this.#warnings.length < MAX_WARNINGS)
      this.#warnings.push([node, line]);
    else if (!this.#listed?.some((it) => it.code === code && message.includes(it.message)))
      this.#print(`${titleOf(node)} | ${printable(readable(line))}`);
  }

  #end(node: InstanceId): void {
    const abortController = this.#open.get(node);
    this.#open.delete(node);
    if (abortController !== undefined) setTimeout(() => abortController.abort(), DRAIN_MS);
  }

  #follow(assignment: AssignmentId): void {
    const { instance } = partsOfAssignment(assignment);
    const node = nodeOf(instance);
    if (this.#open.has(node)) return;
    const abortController = new AbortController();
    this.#open.set(node, abortController);
    const lines = new Lines((line) => this.#line(node, line));
    void this.#stream(instance, lines, abortController.signal);
  }

  async #stream(instance: InstanceId, lines: Lines, signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      try {
        const request = { run: this.#run, instance, follow: true };
        for await (const chunk of this.#client.stream('runs.logs', request, signal)) lines.take(chunk);
        return;
      } catch (error) {
        if (error instanceof RefusedError) return;
        await pauseFor(RETRY_MS, undefined, { signal }).catch(() => undefined);
      }
    }
  }
}

/** Splits several streams into lines. Uses offsets to skip chunks that are resent after a reconnect. */
class Lines {
  readonly #onLine: (line: string) => void;
  readonly #seen = new Map<string, number>();
  readonly #rest = new Map<string, string>();

  constructor(onLine: (line: string) => void) {
    this.#onLine = onLine;
  }

  take({ of, stream, offset, bytes }: LogChunk): void {
    const key = `${of} ${stream}`;
    const data = Buffer.from(bytes, 'base64');
    if (offset < (this.#seen.get(key) ?? 0)) return;
    this.#seen.set(key, offset + data.length);
    const [last = '', ...lines] = `${this.#rest.get(key) ?? ''}${data.toString('utf8')}`.split('\n').reverse();
    this.#rest.set(key, last.slice(-MAX_LINE));
    for (const line of lines.reverse()) this.#onLine(lastFrame(line).slice(0, MAX_LINE));
  }
}
