import type { StoredEvent } from '@rolecall/protocol';
import { emptyRun, follow, type RunView } from '@rolecall/protocol/run-view';
import { pasteable } from '../hints/pasteable.ts';
import { isProgress, type Medium, needsOperator } from './brief-progress.ts';
import { LONG_WAIT_MS, LongWaits } from './long-waits.ts';
import { type Progress, progressAbout, progressLines, progressOf } from './progress.ts';
import { type Style, styleFor } from './style.ts';
import { QUIET_MS, treeLines } from './tree.ts';

/** Maximum number of status lines when the output is not a terminal. */
const STATUS_LINES = 12;

/** Displays a run in progress. */
export interface LiveView {
  see(event: StoredEvent): void;
  /** Prints a line of output, for example from a job. */
  say(line: string): void;
  /** Stops updating and returns the run's latest state. */
  end(): RunView;
}

export interface LiveOptions {
  /** Prints every event, including each probe and each reason for a wait. */
  readonly verbose?: boolean | undefined;
  /** The plan that was just printed, whose remarks need no repeating. */
  readonly plan?: RunView | undefined;
}

/** Returns a function that formats the events which a view prints. */
function narrator(style: Style, medium: Medium, { verbose = false, plan }: LiveOptions) {
  const said = new Set(plan?.notes.map(({ about, note }) => `${about} ${note}`));
  const requests = new Set<string>();
  return (event: StoredEvent, run: RunView): Progress | undefined => {
    const { body } = event;
    if (body.event === 'noted' && said.delete(`${body.about} ${body.note}`)) return undefined;
    const request = !verbose && body.event === 'held' ? body.holds.find(needsOperator)?.reason : undefined;
    if (request !== undefined && 'instance' in body) {
      if (requests.has(request)) return undefined;
      requests.add(request);
      return progressAbout(body.instance, `waiting: ${pasteable(request)}`);
    }
    return verbose || isProgress(event, run, medium) ? progressOf(event, style, run) : undefined;
  };
}

/** View for terminals: finished work, with a line for each host below it that is redrawn at most ten times per second. */
export function terminalView(stream: NodeJS.WriteStream, options: LiveOptions = {}): LiveView {
  const style = styleFor(stream);
  let run = emptyRun();
  const narrate = narrator(style, 'terminal', options);
  let pending: Progress[] = [];
  let drawn = 0;
  let hasEnded = false;
  let timer: NodeJS.Timeout | undefined;
  const silence = new Silence(QUIET_MS / 4, () => draw());
  const flush = () => {
    if (drawn > 0) stream.write(`\x1b[${drawn}A\x1b[0J`);
    drawn = 0;
    for (const line of progressLines(pending)) stream.write(`${line}\n`);
    pending = [];
  };
  const draw = () => {
    timer = undefined;
    if (hasEnded) return;
    flush();
    const status = treeLines(run, style, Math.min(12, stream.rows ?? 12), silence.lasts);
    const lines = status.map((line) => clip(line, stream.columns ?? 80));
    stream.write(`${lines.join('\n')}\n`);
    drawn = lines.length;
  };
  return {
    see(event) {
      silence.end();
      run = follow(run, event);
      const progress = narrate(event, run);
      if (progress !== undefined) pending.push(progress);
      timer ??= setTimeout(draw, 100);
    },
    say(line) {
      flush();
      stream.write(`${line}\n`);
      timer ??= setTimeout(draw, 100);
    },
    end() {
      hasEnded = true;
      silence.close();
      clearTimeout(timer);
      flush();
      return run;
    },
  };
}

/** View for pipes and files: progress and long waits, plus the current status if nothing has happened for minutes. */
export function lineView(stream: NodeJS.WriteStream, options: LiveOptions = {}): LiveView {
  const style = styleFor(stream);
  const narrate = narrator(style, 'log', options);
  const waits = options.verbose === true ? undefined : new LongWaits();
  let run = emptyRun();
  let lastEventAt = 0;
  let nextMs = QUIET_MS;
  const print = (lines: readonly string[]): void => {
    if (lines.length > 0) stream.write(`${lines.join('\n')}\n`);
  };
  const silence = new Silence(LONG_WAIT_MS / 3, (idleMs) => {
    print(progressLines(waits?.take(run, lastEventAt + idleMs) ?? []));
    if (idleMs < nextMs || run.startedAt === undefined) return;
    nextMs *= 2;
    print(treeLines(run, style, STATUS_LINES, idleMs));
  });
  return {
    see(event) {
      silence.end();
      [nextMs, lastEventAt] = [QUIET_MS, event.at];
      run = follow(run, event);
      const progress = narrate(event, run);
      if (progress !== undefined) print([`${progress.who} | ${progress.what}`]);
    },
    say: (line) => print([line]),
    end: () => {
      silence.close();
      return run;
    },
  };
}

/** View for scripts: prints each event as a line of JSON on standard output. */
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

/** Tracks the run without printing anything. */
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

/** Avoids `performance`, whose first use loads `node:perf_hooks`. Nothing else in an apply needs that module. */
const monotonicMs = (): number => Number(process.hrtime.bigint()) / 1e6;

/** Periodically reports the time since the last event to a callback. */
class Silence {
  #lastEventAt = monotonicMs();
  readonly #timer: NodeJS.Timeout;

  constructor(everyMs: number, callback: (lasts: number) => void) {
    this.#timer = setInterval(() => callback(this.lasts), everyMs).unref();
  }

  /** Time since the last event, in milliseconds. */
  get lasts(): number {
    return monotonicMs() - this.#lastEventAt;
  }

  end(): void {
    this.#lastEventAt = monotonicMs();
  }

  close(): void {
    clearInterval(this.#timer);
  }
}

/** Truncates a line to the terminal width, not counting escape sequences. */
function clip(line: string, columns: number): string {
  let remaining = columns - 1;
  // biome-ignore lint/suspicious/noControlCharactersInRegex: colours are escape codes
  return line.replace(/\x1b\[[0-9;]*m|[^\x1b]/gu, (token) =>
    token.startsWith('\x1b') || remaining-- > 0 ? token : '',
  );
}
