import type { DiagnosticText } from '@rolecall/protocol/diagnostic';
import type { HostContext } from './host-variables.ts';
import type { Item } from './items.ts';
import type { Engine } from './jinja/engine.ts';
import { isCollectingErrors } from './task-errors.ts';

/** The items of a host include its packed modules, which take megabytes. */
const MAX_HOSTS = 50;

/** Each part of a play needs the items of the whole play, so this keeps them from one part to the next. */
export class EvaluationCache {
  readonly #isUseful: boolean;
  readonly #byHost = new Map<string, { input: string; items: readonly Item[]; warnings: readonly DiagnosticText[] }>();

  constructor(partCount: number) {
    this.#isUseful = partCount > 1;
  }

  get(
    context: HostContext,
    warn: Engine['warn'],
    evaluate: (warn: Engine['warn']) => readonly Item[],
  ): readonly Item[] {
    const { name } = context.host;
    const isFull = this.#byHost.size >= MAX_HOSTS && !this.#byHost.has(name);
    if (!this.#isUseful || isFull || isCollectingErrors()) return evaluate(warn);
    const input = JSON.stringify({ ...context, params: { ...context.params, part: undefined } });
    let known = this.#byHost.get(name);
    if (known?.input !== input) {
      const warnings: DiagnosticText[] = [];
      known = { input, warnings, items: evaluate((warning) => void warnings.push(warning)) };
      this.#byHost.set(name, known);
    }
    for (const warning of known.warnings) warn?.(warning);
    return known.items;
  }
}
