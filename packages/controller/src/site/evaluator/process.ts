import { type ChildProcess, spawn } from 'node:child_process';
import { EvaluatorLine, type Sha256 } from '@rolecall/protocol';
import type { Ended } from './ended.ts';
import type { Limits } from './limits.ts';
import type { Divided, Part } from './shared-parts.ts';
import { chargedMs, readUsage, type Usage } from './usage.ts';

/** How often the memory and processor time of a working process are sampled. */
const WATCH_MS = 200;
/** As text, what it keeps of former calls at once, in characters: as values it takes several times as much of its heap. One that is larger is kept alone. */
const MAX_KEPT = 32 * 1024 * 1024;
/** Items of a list that it is given at once: hosts with some 5 KB of facts each. */
const PIECE = 100;
/** As much of a crash as is read for its place. */
const STDERR_BYTES = 64 * 1024;

export type Reply =
  | { readonly is: 'line'; readonly line: EvaluatorLine; readonly text: string }
  | { readonly is: 'ended'; readonly ended: Ended; readonly stderr: string };

/**
 * One process that evaluates a site: no network, no children, no files but the bundle's, no environment. It answers one line
 * for each line, in order.
 */
export class EvaluatorProcess {
  readonly #child: ChildProcess;
  readonly #limits: Limits;
  readonly #waiting: { readonly id: number; readonly moreMs: number; readonly reply: (reply: Reply) => void }[] = [];
  /** Hashes of what it was given to keep. */
  readonly #kept = new Set<Sha256>();
  #keptLength = 0;
  /** The last question that was asked briefly is on its way. */
  #asked: Promise<unknown> = Promise.resolve();
  #parts: Buffer[] = [];
  #held = 0;
  #stderr = '';
  #ended: Ended | undefined;
  #closed = false;
  #next = 1;
  #deadline: NodeJS.Timeout | undefined;
  #watch: NodeJS.Timeout | undefined;
  readonly #gone: Promise<void>;

  constructor(folder: string, entry: string, limits: Limits) {
    this.#limits = limits;
    // Most flags of V8 make Node compile its own modules anew at each start. The size of the heap does not.
    const argv = [
      '--permission',
      `--allow-fs-read=${folder}/`,
      '--no-addons',
      `--max-old-space-size=${limits.heapMiB}`,
      // A small site is evaluated before this fills up. The collections that it saves are a sixth of the time.
      '--min-semi-space-size=32',
      entry,
    ];
    this.#child = spawn(process.execPath, argv, { cwd: folder, env: {}, stdio: ['pipe', 'pipe', 'pipe'] });
    this.#child.stdout?.on('data', (bytes: Buffer) => this.#read(bytes));
    this.#child.stderr?.setEncoding('utf8').on('data', (text: string) => {
      this.#stderr = (this.#stderr + text).slice(-STDERR_BYTES);
    });
    // A broken pipe is told by the process's end.
    this.#child.stdin?.on('error', () => undefined);
    this.#child.on('error', () => this.#settle({ why: 'exit', code: null, signal: 'a failure to start' }));
    this.#gone = new Promise((done) => {
      this.#child.on('close', (code, signal) => {
        this.#settle({ why: 'exit', code, signal });
        done();
      });
    });
  }

  /** Whether it ended by itself: the next question deserves to hear why. */
  get ended(): boolean {
    return this.#ended !== undefined;
  }

  /** Asks; answers also when the process ends instead, at the latest when its time is up. */
  ask(call: object, moreMs = 0): Promise<Reply> {
    return new Promise((reply) => {
      if (this.#ended !== undefined) return reply({ is: 'ended', ended: this.#ended, stderr: this.#stderr });
      const id = this.#next++;
      this.#waiting.push({ id, moreMs, reply });
      this.#child.stdin?.write(`${JSON.stringify({ id, ...call })}\n`);
      if (this.#waiting.length === 1) this.#startClock(moreMs + (id === 1 ? this.#limits.startMs : 0));
    });
  }

  /** The same, with what it has in common with former calls by its hashes alone. */
  async askBriefly(divided: Divided): Promise<Reply> {
    // One after another: nobody makes it forget what another call is about to name.
    const asked = this.#asked.then(() => this.#giveAndAsk(divided));
    this.#asked = asked;
    return (await asked).reply;
  }

  /** Answers once the question is on its way. */
  async #giveAndAsk({ brief, shared, parts }: Divided): Promise<{ readonly reply: Promise<Reply> }> {
    const lacking = parts.filter(({ hash }) => !this.#kept.has(hash));
    const forget = lacking.length > 0 && this.#keptLength + lengthOf(lacking) > MAX_KEPT;
    if (forget) {
      this.#kept.clear();
      this.#keptLength = 0;
    }
    const given = forget ? parts : lacking;
    for (const { hash } of given) this.#kept.add(hash);
    this.#keptLength += lengthOf(given);
    // It has to read what it is given, and that is no fault of the site.
    const moreMs = given.length > 0 ? this.#limits.startMs : 0;
    let first: object = forget ? { forget } : {};
    const keep: Record<Sha256, object> = {};
    for (const { hash, value } of given) {
      const pieces = piecesOf(value);
      keep[hash] = pieces.pop() ?? value;
      for (const items of pieces) {
        await this.ask({ add: hash, items, ...first }, moreMs);
        first = {};
      }
    }
    return { reply: this.ask({ ...brief, shared, keep, ...first }, moreMs) };
  }

  async close(): Promise<void> {
    this.#closed = true;
    this.#kill();
    await this.#gone;
  }

  #read(bytes: Buffer): void {
    let rest = bytes;
    for (let end = rest.indexOf(10); end >= 0; end = rest.indexOf(10)) {
      this.#parts.push(rest.subarray(0, end));
      const line = Buffer.concat(this.#parts).toString('utf8');
      this.#parts = [];
      this.#held = 0;
      rest = rest.subarray(end + 1);
      this.#take(line);
    }
    this.#parts.push(rest);
    this.#held += rest.length;
    if (this.#held > this.#limits.lineBytes) this.#settle({ why: 'too_large' });
  }

  #take(text: string): void {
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

  #startClock(moreMs: number): void {
    this.#deadline = setTimeout(() => this.#settle({ why: 'starved' }), this.#limits.elapsedMs);
    let leftMs = this.#limits.callMs + moreMs;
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

/** A long list in pieces, everything else whole: a line with all hosts of a large fleet would hold up everybody while it is written. */
function piecesOf(value: object): object[] {
  if (!Array.isArray(value)) return [value];
  return Array.from({ length: Math.ceil(value.length / PIECE) }, (_, i) => value.slice(i * PIECE, (i + 1) * PIECE));
}

const lengthOf = (parts: readonly Part[]): number => parts.reduce((sum, { length }) => sum + length, 0);

function parse(text: string): EvaluatorLine | undefined {
  try {
    return EvaluatorLine.parse(JSON.parse(text));
  } catch {
    return undefined;
  }
}
