import { type ChildProcess, spawn } from 'node:child_process';
import { EvaluatorLine, type Sha256 } from '@rolecall/protocol';
import type { Ended } from './exit-reason.ts';
import type { Limits } from './limits.ts';
import type { Divided, Part } from './shared-parts.ts';
import { chargedMs, readUsage, type Usage } from './usage.ts';

/** How often the memory and CPU time of a busy process are sampled. */
const WATCH_MS = 200;
/**
 * Limit on the shared input that a process caches, in characters of JSON. Parsed, it takes several times as much heap.
 * A larger input is cached on its own.
 */
const MAX_CACHED_CHARS = 32 * 1024 * 1024;
/** List items per message. Each item is a host with about 5 KB of facts. */
const CHUNK_SIZE = 100;
/** How much of stderr is kept, to find the location of a crash. */
const STDERR_BYTES = 64 * 1024;

export type Reply =
  | { readonly is: 'line'; readonly line: EvaluatorLine; readonly text: string }
  | { readonly is: 'ended'; readonly ended: Ended; readonly stderr: string };

/**
 * A sandboxed process that evaluates a site, without network, child processes, environment or files outside the bundle.
 * It answers each request line with one response line, in order.
 */
export class EvaluatorProcess {
  readonly #child: ChildProcess;
  readonly #limits: Limits;
  readonly #waiting: { readonly id: number; readonly moreMs: number; readonly reply: (reply: Reply) => void }[] = [];
  /** Hashes of the inputs that the process has cached. */
  readonly #cached = new Set<Sha256>();
  #cachedLength = 0;
  /** Resolves once the last `askBriefly` request has been sent. */
  #lastSend: Promise<unknown> = Promise.resolve();
  #parts: Buffer[] = [];
  #bufferedBytes = 0;
  #stderr = '';
  #ended: Ended | undefined;
  #closed = false;
  #next = 1;
  #deadline: NodeJS.Timeout | undefined;
  #watch: NodeJS.Timeout | undefined;
  readonly #exited: Promise<void>;

  constructor(folder: string, entry: string, limits: Limits) {
    this.#limits = limits;
    // Most V8 flags make Node recompile its own modules at every start. The heap size flags do not.
    const argv = [
      '--permission',
      `--allow-fs-read=${folder}/`,
      '--no-addons',
      `--max-old-space-size=${limits.heapMiB}`,
      // A small site is evaluated before this fills up. The avoided collections would take a sixth of the time.
      '--min-semi-space-size=32',
      entry,
    ];
    this.#child = spawn(process.execPath, argv, { cwd: folder, env: {}, stdio: ['pipe', 'pipe', 'pipe'] });
    this.#child.stdout?.on('data', (bytes: Buffer) => this.#read(bytes));
    this.#child.stderr?.setEncoding('utf8').on('data', (text: string) => {
      this.#stderr = (this.#stderr + text).slice(-STDERR_BYTES);
    });
    // A broken pipe is reported when the process exits.
    this.#child.stdin?.on('error', () => undefined);
    this.#child.on('error', () => this.#settle({ why: 'exit', code: null, signal: 'a startup failure' }));
    this.#exited = new Promise((done) => {
      this.#child.on('close', (code, signal) => {
        this.#settle({ why: 'exit', code, signal });
        done();
      });
    });
  }

  /** Whether the process has ended. Later calls are answered with the reason. */
  get ended(): boolean {
    return this.#ended !== undefined;
  }

  /** Sends a request. Always resolves: with the response, or with the reason why the process ended or timed out. */
  ask(call: object, extraMs = 0): Promise<Reply> {
    return new Promise((reply) => {
      if (this.#ended !== undefined) return reply({ is: 'ended', ended: this.#ended, stderr: this.#stderr });
      const id = this.#next++;
      this.#waiting.push({ id, moreMs: extraMs, reply });
      this.#write(`${JSON.stringify({ id, ...call })}\n`);
      if (this.#waiting.length === 1) this.#startClock(extraMs + (id === 1 ? this.#limits.startMs : 0));
    });
  }

  /** Like `ask`, but refers to input that the process has already cached by its hash. */
  async askBriefly(divided: Divided): Promise<Reply> {
    // Send sequentially, so that one call cannot evict input that another is about to refer to.
    const sent = this.#lastSend.then(() => this.#sendWithInput(divided));
    this.#lastSend = sent;
    return (await sent).reply;
  }

  /** Sends any uncached input, then the request. Resolves once the request has been sent. */
  async #sendWithInput({ brief, shared, parts }: Divided): Promise<{ readonly reply: Promise<Reply> }> {
    const missing = parts.filter(({ hash }) => !this.#cached.has(hash));
    const forget = missing.length > 0 && this.#cachedLength + lengthOf(missing) > MAX_CACHED_CHARS;
    if (forget) {
      this.#cached.clear();
      this.#cachedLength = 0;
    }
    const given = forget ? parts : missing;
    for (const { hash } of given) this.#cached.add(hash);
    this.#cachedLength += lengthOf(given);
    // Allow extra time for parsing the input, which is not the site's fault.
    const extraMs = given.length > 0 ? this.#limits.startMs : 0;
    let first: object = forget ? { forget } : {};
    const keep: Record<Sha256, object> = {};
    for (const { hash, value } of given) {
      const chunks = chunksOf(value);
      keep[hash] = chunks.pop() ?? value;
      for (const items of chunks) {
        await this.ask({ add: hash, items, ...first }, extraMs);
        first = {};
      }
    }
    return { reply: this.ask({ ...brief, shared, keep, ...first }, extraMs) };
  }

  async close(): Promise<void> {
    this.#closed = true;
    this.#kill();
    await this.#exited;
  }

  /** Requests that are made together share one system call. */
  #write(line: string): void {
    const { stdin } = this.#child;
    stdin?.cork();
    stdin?.write(line);
    process.nextTick(() => stdin?.uncork());
  }

  #read(bytes: Buffer): void {
    let rest = bytes;
    for (let end = rest.indexOf(10); end >= 0; end = rest.indexOf(10)) {
      this.#parts.push(rest.subarray(0, end));
      const line = Buffer.concat(this.#parts).toString('utf8');
      this.#parts = [];
      this.#bufferedBytes = 0;
      rest = rest.subarray(end + 1);
      this.#onLine(line);
    }
    this.#parts.push(rest);
    this.#bufferedBytes += rest.length;
    if (this.#bufferedBytes > this.#limits.lineBytes) this.#settle({ why: 'too_large' });
  }

  #onLine(text: string): void {
    if (this.#ended !== undefined) return;
    const line = parse(text);
    const first = this.#waiting[0];
    if (line === undefined || first === undefined || line.id !== first.id) {
      this.#settle({ why: 'garbled' });
      return;
    }
    this.#waiting.shift();
    this.#stopClock();
    const [next] = this.#waiting;
    if (next !== undefined) this.#startClock(next.moreMs);
    first.reply({ is: 'line', line, text });
  }

  #startClock(extraMs: number): void {
    this.#deadline = setTimeout(() => this.#settle({ why: 'starved' }), this.#limits.elapsedMs);
    let leftMs = this.#limits.callMs + extraMs;
    let last: Usage | undefined;
    const watch = setTimeout(async () => {
      const usage = await readUsage(this.#child.pid);
      // The call may have been answered in the meantime.
      if (this.#watch !== watch) return;
      leftMs -= chargedMs(last, usage, WATCH_MS);
      last = usage;
      if ((usage?.residentBytes ?? 0) > this.#limits.residentMiB * 1024 * 1024) this.#settle({ why: 'memory' });
      else if (leftMs <= 0) this.#settle({ why: 'slow' });
      else watch.refresh();
    }, WATCH_MS);
    this.#watch = watch;
  }

  #stopClock(): void {
    clearTimeout(this.#deadline);
    clearTimeout(this.#watch);
    this.#watch = undefined;
  }

  #settle(ended: Ended): void {
    if (this.#ended !== undefined) return;
    this.#ended = ended;
    this.#stopClock();
    if (ended.why !== 'exit') this.#kill();
    const stderr = this.#closed ? 'closed' : this.#stderr;
    for (const { reply } of this.#waiting.splice(0)) reply({ is: 'ended', ended, stderr });
  }

  #kill(): void {
    this.#child.kill('SIGKILL');
  }
}

/** Splits a long list into chunks. Writing all hosts of a large fleet as one line would block the event loop. */
function chunksOf(value: object): object[] {
  if (!Array.isArray(value)) return [value];
  return Array.from({ length: Math.ceil(value.length / CHUNK_SIZE) }, (_, i) =>
    value.slice(i * CHUNK_SIZE, (i + 1) * CHUNK_SIZE),
  );
}

const lengthOf = (parts: readonly Part[]): number => parts.reduce((sum, { length }) => sum + length, 0);

function parse(text: string): EvaluatorLine | undefined {
  try {
    return EvaluatorLine.parse(JSON.parse(text));
  } catch {
    return undefined;
  }
}
