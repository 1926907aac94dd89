import type { CommandEvent, Fault, HostName, OutputChunk, OutputStream, ReportOf } from '@rolecall/protocol';
import { MAX_STREAM_BYTES } from '@rolecall/protocol/limits';
import { outputAfter } from '../../store/commands/output.ts';
import type { Database } from '../../store/core/database.ts';

/** Number of chunks to read at a time. Each is at most 64 KiB. */
const BATCH_CHUNKS = 8;
/** Limit on output buffered beyond what the store keeps. Larger than any agent's unacknowledged window. */
const MAX_UNSTORED_BYTES = 8 * 1024 * 1024;
/** Below this size, an agent always sends all output before it reports that the command has ended. */
const UNBUFFERED_BYTES = 512 * 1024;

/** A first chunk up to this size stays in memory, which saves two round trips to the store for each host. */
const SHORT_OUTPUT_BYTES = 1024;

export interface FeedOptions {
  readonly database: Database;
  readonly host: HostName;
  readonly id: string;
  /** Acknowledges delivered bytes to the agent. Undefined if the command is not streamed. */
  readonly acknowledge: ((stream: OutputStream, bytes: number) => void) | undefined;
  /** Whether the final event must wait for output that is still in transit. */
  readonly needsAllOutput: boolean;
}

interface Position {
  received: number;
  delivered: number;
  first?: Uint8Array;
  /** Copies of the chunks beyond the part of the stream that the store keeps. */
  readonly unstored: OutputChunk[];
}

/** Chunks that wait for a slow reader reach V8's old generation, which is only collected after 64 MB of them. */
function free({ buffer }: Uint8Array): void {
  (buffer as ArrayBuffer).transfer(0);
}

/**
 * The unread events of one command on one host. Output is buffered in the store, so that neither a slow reader nor a
 * large fleet exhausts memory.
 */
export class CommandFeed {
  readonly host: HostName;
  readonly #options: FeedOptions;
  readonly #positions = new Map<OutputStream, Position>();
  #report: ReportOf<'command'> | undefined;
  #hasLostOutput = false;

  constructor(options: FeedOptions) {
    this.host = options.host;
    this.#options = options;
  }

  receive(chunk: OutputChunk): void {
    const position: Position = this.#positions.get(chunk.stream) ?? { received: 0, delivered: 0, unstored: [] };
    this.#positions.set(chunk.stream, position);
    position.received = chunk.offset + chunk.bytes.length;
    if (chunk.offset === 0 && position.received <= SHORT_OUTPUT_BYTES) position.first = Uint8Array.from(chunk.bytes);
    if (chunk.offset < MAX_STREAM_BYTES) return;
    const isWithinLimit = position.received - Math.max(position.delivered, MAX_STREAM_BYTES) <= MAX_UNSTORED_BYTES;
    if (isWithinLimit) position.unstored.push({ ...chunk, bytes: new Uint8Array(chunk.bytes) });
  }

  end(report: ReportOf<'command'>): void {
    this.#report = report;
  }

  /** Resends the last acknowledgement, which may have been lost in a disconnect. */
  acknowledgeAgain(stream: OutputStream): void {
    this.#options.acknowledge?.(stream, this.#positions.get(stream)?.delivered ?? 0);
  }

  /** Acknowledges all received output after the reader has gone, so that the command can continue. */
  abandon(): void {
    for (const [stream, { received }] of this.#positions) this.#options.acknowledge?.(stream, received);
  }

  get hasOutput(): boolean {
    return [...this.#positions.values()].some(({ received, delivered }) => delivered < received);
  }

  /** Yields the next batch of each stream, and acknowledges it once the reader has taken it. */
  async *output(): AsyncIterable<CommandEvent> {
    for (const [stream, position] of this.#positions) {
      if (position.delivered >= position.received) continue;
      for (const bytes of await this.#nextBatch(stream, position)) {
        const view = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
        yield { is: 'output', host: this.host, stream, bytes: view.toString('base64') };
        const isUnstored = position.delivered >= MAX_STREAM_BYTES;
        position.delivered += bytes.length;
        if (isUnstored) free(bytes);
      }
      this.#options.acknowledge?.(stream, position.delivered);
    }
  }

  /** Returns the final event once the command has ended and all of its output has been read. */
  lastEvent(): CommandEvent | undefined {
    const report = this.#report;
    if (report === undefined || this.hasOutput) return undefined;
    // An agent reports the end of a streamed command last, so nothing can follow it.
    const mayGetMore = this.#options.needsAllOutput && this.#options.acknowledge === undefined;
    return mayGetMore && this.#received() < (report.bytes ?? 0) ? undefined : this.#ended(report);
  }

  /** Returns the final event for a host that timed out. */
  timeoutEvent(): CommandEvent {
    if (this.#report !== undefined) return this.#ended(this.#report);
    return {
      is: 'unreachable',
      host: this.host,
      reason: 'disconnected and did not reconnect in time; the command may have run',
    };
  }

  async #nextBatch(stream: OutputStream, position: Position): Promise<readonly Uint8Array[]> {
    const { database, host, id } = this.#options;
    const { delivered, unstored, first } = position;
    if (delivered === 0 && first?.length) return [first];
    const chunks =
      delivered < MAX_STREAM_BYTES
        ? await outputAfter(database, { host, of: id, stream }, delivered, BATCH_CHUNKS)
        : unstored.splice(0, BATCH_CHUNKS);
    const batch: Uint8Array[] = [];
    let next = delivered;
    for (const { offset, bytes } of chunks) {
      if (offset !== next || bytes.length === 0) break;
      batch.push(bytes);
      next += bytes.length;
    }
    if (batch.length > 0) return batch;
    // The store evicts the oldest streams of a host that has too much output.
    this.#hasLostOutput = true;
    position.delivered = position.received;
    unstored.length = 0;
    return [];
  }

  #received(): number {
    return [...this.#positions.values()].reduce((sum, { received }) => sum + received, 0);
  }

  #ended(report: ReportOf<'command'>): CommandEvent {
    const { exitCode, signal, redacted } = report;
    const fault = report.fault ?? this.#outputFault(report) ?? null;
    return { is: 'ended', host: this.host, exitCode, signal, fault, ...(redacted ? { redacted } : {}) };
  }

  #outputFault({ bytes }: ReportOf<'command'>): Fault | undefined {
    const code = 'output_incomplete';
    const hint = 'Upgrade the agent with: controller hosts upgrade';
    const received = this.#received();
    if (this.#hasLostOutput) {
      return { code, message: 'the output is incomplete: the controller had to drop some before it was read.' };
    }
    if (bytes !== undefined && received !== bytes) {
      return { code, message: `the output is incomplete: ${received} of ${bytes} bytes arrived from the host.` };
    }
    if (this.#options.acknowledge !== undefined) return undefined;
    // Older agents silently drop the middle of a longer stream.
    if ([...this.#positions.values()].some((position) => position.received > MAX_STREAM_BYTES)) {
      return { code, message: "the output is incomplete: this host's agent keeps only 64 MiB of it.", hint };
    }
    if (bytes !== undefined || received < UNBUFFERED_BYTES) return undefined;
    return { code, message: "the output may be incomplete: this host's agent does not report its length.", hint };
  }
}
