import { JinjaError } from './error.ts';
import { refuseInPlan } from './host-filters.ts';
import { Callable, isDict, itemsOf, Namespace, numberIn, omit } from './values.ts';

function range(positional: readonly unknown[]): readonly number[] {
  const numbers = positional.map((arg) => numberIn(arg) ?? 0);
  const [from, to, step] =
    numbers.length < 2 ? [0, numbers[0] ?? 0, 1] : [numbers[0] ?? 0, numbers[1] ?? 0, numbers[2] ?? 1];
  if (step === 0) throw new JinjaError('value', 'the step of range() must not be zero');
  const length = Math.max(0, Math.ceil((to - from) / step));
  if (length > 100_000) throw new JinjaError('value', `a range of ${length} numbers is too long`);
  return Array.from({ length }, (_, i) => from + i * step);
}

/** Jinja's `joiner`: returns an empty string on the first call, and the separator after that. */
function joiner(separator: unknown = ', '): Callable {
  let isFirst = true;
  return new Callable(() => {
    const text = isFirst ? '' : separator;
    isFirst = false;
    return text;
  });
}

function cycler(values: readonly unknown[]): Callable {
  let at = 0;
  const next = new Callable(() => values[at++ % values.length]);
  return new Callable(next.call, { next });
}

/** Global functions available in every template. */
export const functions: Readonly<Record<string, unknown>> = {
  range: new Callable(range),
  dict: new Callable(([pairs], named) => ({
    ...(isDict(pairs)
      ? pairs
      : Object.fromEntries(itemsOf(pairs ?? []).map((pair) => itemsOf(pair) as [string, unknown]))),
    ...named,
  })),
  namespace: new Callable((_, named) => new Namespace(named)),
  joiner: new Callable(([separator], named) => joiner(separator ?? named.sep)),
  cycler: new Callable(cycler),
  now: new Callable(() => refuseInPlan('now()')),
  omit,
};
