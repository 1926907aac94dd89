import type { FactType } from '../store/fact-values/types.ts';

/** A value in a query. */
export interface Literal {
  /** The type of the fact that it is compared with. Set once the value has been converted. */
  readonly type?: FactType;
  readonly text: string;
  /** Numeric value: `8GiB` in bytes, `2h` in milliseconds, `true` as 1. Undefined for other text. */
  readonly number: number | undefined;
  /** Set if the fact is a list in one string. It then also equals any selection of its items. */
  readonly separator?: string | undefined;
}

export type Comparison = '=' | '!=' | '<' | '<=' | '>' | '>=' | '~';

/** A parsed fact query. Nodes keep their column for errors that are detected after parsing. */
export type Expression =
  | { readonly is: 'all' }
  | { readonly is: 'and' | 'or'; readonly parts: readonly Expression[] }
  | { readonly is: 'not'; readonly part: Expression }
  | { readonly is: 'exists'; readonly path: string; readonly column: number }
  | { readonly is: 'in'; readonly path: string; readonly values: readonly Literal[]; readonly column: number }
  | {
      readonly is: 'compare';
      readonly path: string;
      readonly how: Comparison;
      readonly value: Literal;
      readonly column: number;
      /** Whether this names a host or label directly, in which case a lack of matches is treated as a typo. */
      readonly named?: boolean;
    }
  /** A condition on the elements of a list. Paths in `part` are relative to an element. */
  | {
      readonly is: 'elements';
      readonly which: 'any' | 'all';
      readonly path: string;
      readonly part: Expression;
      readonly column: number;
    }
  /** A comparison with the number of elements in a list, or the number that match `part`. */
  | {
      readonly is: 'count';
      readonly path: string;
      readonly part?: Expression;
      readonly how: Comparison;
      readonly value: Literal;
      readonly column: number;
    };

/** Reserved words. They must be quoted to be used as values. */
export const KEYWORDS: ReadonlySet<string> = new Set(['and', 'or', 'not', 'in', 'exists', 'all']);
