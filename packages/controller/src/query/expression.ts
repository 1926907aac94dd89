import type { FactType } from '../facts/types.ts';

/** A value in a query. */
export interface Literal {
  /** The type of its fact, once the value has been read as that. */
  readonly type?: FactType;
  readonly text: string;
  /** What it counts as: `8GiB` in bytes, `2h` in milliseconds, `true` as 1; nothing for other text. */
  readonly number: number | undefined;
}

export type Comparison = '=' | '!=' | '<' | '<=' | '>' | '>=' | '~';

/** A fact query. Columns tell errors that are only found when the facts are known. */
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
      /** Somebody named a host or a label by it: that there is none is a slip. */
      readonly named?: boolean;
    }
  /** What holds of single elements of a list: the paths in `part` begin at one of them. */
  | {
      readonly is: 'elements';
      readonly which: 'any' | 'all';
      readonly path: string;
      readonly part: Expression;
      readonly column: number;
    }
  /** How many elements of a list there are, or fit `part`. */
  | {
      readonly is: 'count';
      readonly path: string;
      readonly part?: Expression;
      readonly how: Comparison;
      readonly value: Literal;
      readonly column: number;
    };

/** Words that mean something by themselves; as values they are quoted. */
export const KEYWORDS: ReadonlySet<string> = new Set(['and', 'or', 'not', 'in', 'exists', 'all']);
