/** An expression inside `{{ }}` or in a condition. */
export type Expression =
  | { readonly is: 'literal'; readonly value: string | number | boolean | null; readonly float?: true }
  | { readonly is: 'name'; readonly name: string; readonly line: number }
  | { readonly is: 'list'; readonly items: readonly Expression[]; readonly isTuple?: true }
  | { readonly is: 'dict'; readonly entries: readonly (readonly [Expression, Expression])[] }
  | { readonly is: 'attribute'; readonly of: Expression; readonly name: string }
  | { readonly is: 'item'; readonly of: Expression; readonly key: Expression }
  | {
      readonly is: 'slice';
      readonly of: Expression;
      readonly from: Expression | undefined;
      readonly to: Expression | undefined;
      readonly step: Expression | undefined;
    }
  | { readonly is: 'call'; readonly of: Expression; readonly args: Arguments; readonly line: number }
  | {
      readonly is: 'filter';
      readonly of: Expression;
      readonly name: string;
      readonly fullName?: string;
      readonly args: Arguments;
      readonly line: number;
    }
  | {
      readonly is: 'test';
      readonly of: Expression;
      readonly name: string;
      readonly args: Arguments;
      readonly line: number;
    }
  | { readonly is: 'not' | 'minus' | 'plus'; readonly of: Expression }
  | { readonly is: 'and' | 'or'; readonly left: Expression; readonly right: Expression }
  | {
      readonly is: 'compare';
      readonly first: Expression;
      readonly rest: readonly (readonly [Comparison, Expression])[];
    }
  | { readonly is: 'concat'; readonly parts: readonly Expression[] }
  | { readonly is: 'binary'; readonly sign: Arithmetic; readonly left: Expression; readonly right: Expression }
  | {
      readonly is: 'choice';
      readonly test: Expression;
      readonly value: Expression;
      readonly otherwise: Expression | undefined;
    };

export type Comparison = '==' | '!=' | '<' | '>' | '<=' | '>=' | 'in' | 'not in';
export type Arithmetic = '+' | '-' | '*' | '/' | '//' | '%' | '**';

/** The arguments of a call, filter or test. */
export interface Arguments {
  readonly positional: readonly Expression[];
  readonly named: Readonly<Record<string, Expression>>;
  /** `*list`, which expands to positional arguments. */
  readonly spread?: Expression | undefined;
  /** `**dict`, which expands to named arguments. */
  readonly spreadNamed?: Expression | undefined;
}

/** A filter and its arguments, without the input value. */
export interface FilterCall {
  readonly name: string;
  /** The name with its collection, if it is written with one. */
  readonly fullName?: string;
  readonly args: Arguments;
  readonly line: number;
}

/** A parameter of a macro. */
export interface Parameter {
  readonly name: string;
  readonly otherwise: Expression | undefined;
}

/** A node of a parsed template. */
export type Part =
  | { readonly is: 'text'; readonly text: string }
  | { readonly is: 'print'; readonly value: Expression; readonly code: string; readonly line: number }
  | {
      readonly is: 'if';
      readonly branches: readonly { readonly test: Expression; readonly body: readonly Part[] }[];
      readonly otherwise: readonly Part[];
    }
  | {
      readonly is: 'for';
      readonly targets: readonly string[];
      readonly over: Expression;
      readonly test: Expression | undefined;
      readonly body: readonly Part[];
      readonly otherwise: readonly Part[];
      readonly recursive: boolean;
    }
  | { readonly is: 'set'; readonly targets: readonly Target[]; readonly value: Expression }
  | {
      readonly is: 'set-block';
      readonly target: Target;
      readonly filters: readonly FilterCall[];
      readonly body: readonly Part[];
    }
  | {
      readonly is: 'macro';
      readonly name: string;
      readonly parameters: readonly Parameter[];
      readonly body: readonly Part[];
    }
  | {
      readonly is: 'call-block';
      readonly call: Expression;
      readonly parameters: readonly Parameter[];
      readonly body: readonly Part[];
    }
  | { readonly is: 'filter-block'; readonly filters: readonly FilterCall[]; readonly body: readonly Part[] }
  | {
      readonly is: 'with';
      readonly values: readonly (readonly [string, Expression])[];
      readonly body: readonly Part[];
    }
  | { readonly is: 'include'; readonly name: Expression; readonly mayMiss: boolean; readonly line: number }
  | {
      readonly is: 'import';
      readonly name: Expression;
      readonly as: string | undefined;
      readonly names: readonly (readonly [string, string])[];
      readonly line: number;
    }
  | { readonly is: 'block'; readonly name: string; readonly body: readonly Part[] }
  | { readonly is: 'extends'; readonly name: Expression; readonly line: number }
  | { readonly is: 'do'; readonly value: Expression }
  | { readonly is: 'break' | 'continue' };

/** The target of `set`: a variable, or an attribute of a `namespace`. */
export interface Target {
  readonly name: string;
  readonly attribute: string | undefined;
}
