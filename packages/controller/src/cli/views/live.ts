import type { StoredEvent } from '@rolecall/protocol';
import { emptyRun, follow, type RunView } from '@rolecall/protocol/run-view';
import { type Progress, progressLines, progressOf } from './progress.ts';
import { styleFor } from './style.ts';
import { QUIET_MS, treeLines } from './tree.ts';

/** Lines of a picture, where there is no terminal. */
const SHOWN = 12;

/** Shows a run while it goes on. */
export interface LiveView {
  see(event: StoredEvent): void;
  /** A line that something wrote which the run carries out. */
  say(line: string): void;
  /** Leaves the last picture and answers the run as it is known. */
  end(): RunView;
}

/** On a terminal: lines for what happened, and below them a picture of what goes on, drawn at most ten times a second. */
export function terminalView(stream: NodeJS.WriteStream): LiveView {
  const style = styleFor(stream);
  let run = emptyRun();
  let told: Progress[] = [];
  let drawn = 0;
  let timer: NodeJS.Timeout | undefined;
  const silence = new Silence(QUIET_MS / 4, () => draw());
  const tell = () => {
    if (drawn > 0) stream.write(`\x1b[${drawn}A\x1b[0J`);
    drawn = 0;
    for (const line of progressLines(told)) stream.write(`${line}\n`);
    told = [];
  };
  const draw = () => {
    timer = undefined;
    tell();
    const picture = treeLines(run, style, Math.min(12, stream.rows ?? 12), silence.lasts);
    const lines = picture.map((line) => clip(line, stream.columns ?? 80));
    stream.write(`${lines.join('\n')}\n`);
    drawn = lines.length;
  };
  return {
    see(event) {
      silence.end();
      run = follow(run, event);
      const progress = progressOf(event, style);
      if (progress !== undefined) told.push(progress);
      timer ??= setTimeout(draw, 100);
    },
    say(line) {
      tell();
      stream.write(`${line}\n`);
      timer ??= setTimeout(draw, 100);
    },
    end() {
      silence.close();
      clearTimeout(timer);
      tell();
      return run;
    },
  };
}

/** Elsewhere: one line for each thing that happened, and where nothing does for minutes, what goes on. */
export function lineView(stream: NodeJS.WriteStream): LiveView {
  const style = styleFor(stream);
  let run = emptyRun();
  let nextMs = QUIET_MS;
  const silence = new Silence(QUIET_MS, (lasts) => {
    if (lasts < nextMs || run.startedAt === undefined) return;
    nextMs *= 2;
    stream.write(`${treeLines(run, style, SHOWN, lasts).join('\n')}\n`);
  });
  return {
    see(event) {
      silence.end();
      nextMs = QUIET_MS;
      run = follow(run, event);
      const progress = progressOf(event, style);
      if (progress !== undefined) stream.write(`${progress.who} | ${progress.what}\n`);
    },
    say: (line) => {
      stream.write(`${line}\n`);
    },
    end: () => {
      silence.close();
      return run;
    },
  };
}

/** Machines: every event as one line of JSON on standard output. */
export function eventView(stdout: NodeJS.WriteStream): LiveView {
  let run = emptyRun();
  return {
    see(event) {
      run = follow(run, event);
      stdout.write(`${JSON.stringify(event)}\n`);
    },
    say: () => {},
    end: () => run,
  };
}

/** Says nothing while it goes on. */
export function silentView(): LiveView {
  let run = emptyRun();
  return {
    see(event) {
      run = follow(run, event);
    },
    say: () => {},
    end: () => run,
  };
}

/** The first use of `performance` loads `node:perf_hooks`, which nothing else in an apply needs. */
const monotonicMs = (): number => Number(process.hrtime.bigint()) / 1e6;

/** Calls again and again while nothing new comes. */
class Silence {
  #began = monotonicMs();
  readonly #timer: NodeJS.Timeout;

  constructor(everyMs: number, call: (lasts: number) => void) {
    this.#timer = setInterval(() => call(this.lasts), everyMs).unref();
  }

  /** In milliseconds. */
  get lasts(): number {
    return monotonicMs() - this.#began;
  }

  end(): void {
    this.#began = monotonicMs();
  }

  close(): void {
    clearInterval(this.#timer);
  }
}

/** A line that fits: escape codes take no room. */
function clip(line: string, columns: number): string {
  let room = columns - 1;
  // biome-ignore lint/suspicious/noControlCharactersInRegex: colours are escape codes
  return line.replace(/\x1b\[[0-9;]*m|[^\x1b]/gu, (piece) => (piece.startsWith('\x1b') || room-- > 0 ? piece : ''));
}
