import type { Action, Outcome } from '@rolecall/protocol';
import pico from 'picocolors';

/** Color functions. Colors are enabled only on a terminal, and only if `NO_COLOR` is not set. */
export type Style = ReturnType<typeof pico.createColors> & {
  /** Totals name their units on a terminal. Scripts depend on their piped form. */
  readonly isTerminal?: boolean;
};

export const styleFor = (stream: NodeJS.WriteStream): Style => ({
  ...pico.createColors(stream.isTTY === true && process.env.NO_COLOR === undefined),
  isTerminal: stream.isTTY === true,
});

/**
 * Terraform's symbols, plus `!` for a command that runs, `=` for an undeclared resource that is kept, and `<` for one
 * that is restored.
 */
export const SYMBOL: Readonly<Record<Action, string>> = {
  create: '+',
  update: '~',
  remove: '-',
  keep: '=',
  restore: '<',
  run: '!',
};

export const paintAction = (style: Style, action: Action): string =>
  ({
    create: style.green,
    update: style.yellow,
    remove: style.red,
    keep: style.dim,
    restore: style.yellow,
    run: style.cyan,
  })[action](SYMBOL[action]);

export const paintOutcome = (style: Style, outcome: Outcome, text: string = outcome): string =>
  ({
    ok: style.green,
    changed: style.yellow,
    removed: style.red,
    failed: style.red,
    skipped: style.cyan,
    unreachable: style.red,
    cancelled: style.magenta,
    unknown: style.red,
  })[outcome](text);

export const PLAIN: Style = pico.createColors(false);
