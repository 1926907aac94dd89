import type { Dict } from './jinja/values.ts';

/** Defines `ansible_loop`, with or without `allitems`. */
export type Extended = true | 'without allitems';

interface Control {
  readonly variable: string;
  readonly index?: string | undefined;
  readonly extended?: Extended | undefined;
}

/** Returns the variables of one iteration. Ansible also adds them to its result. */
export function loopVariables({ variable, index, extended }: Control, items: readonly unknown[], i: number): Dict {
  const { length } = items;
  const details = {
    ...{ index: i + 1, index0: i, revindex: length - i, revindex0: length - i - 1 },
    ...{ first: i === 0, last: i === length - 1, length },
    ...(extended === true && { allitems: items }),
    ...(i + 1 < length && { nextitem: items[i + 1] }),
    ...(i > 0 && { previtem: items[i - 1] }),
  };
  return {
    [variable]: items[i],
    ansible_loop_var: variable,
    ...(index !== undefined && { [index]: i, ansible_index_var: index }),
    ...(extended && { ansible_loop: details }),
  };
}

export const mapValues = (values: Dict, map: (value: unknown) => unknown): Dict =>
  Object.fromEntries(Object.entries(values).map(([name, value]) => [name, map(value)]));
