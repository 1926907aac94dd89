import { EVERYDAY_NAMES } from '../store/fact-values/paths.ts';
import { type Comparison, type Expression, KEYWORDS, type Literal } from './expression.ts';
import { literal } from './literal.ts';
import { namedHosts } from './named-hosts.ts';
import { QueryError } from './query-error.ts';
import { type Token, tokensOf } from './tokens.ts';
import { isQuantity } from './units.ts';

/** Maximum nesting of parentheses and `not`. */
const MAX_DEPTH = 64;
const LIST_FUNCTIONS: ReadonlySet<string> = new Set(['any', 'all', 'count']);
const COMPARISONS: ReadonlySet<string> = new Set(['=', '!=', '<', '<=', '>', '>=', '~']);

/**
 * Parses a fact query:
 *
 *     or      := and ("or" and)*
 *     and     := not ("and" not)*
 *     not     := "not" not | primary
 *     primary := "(" or ")" | "*" | "all" | HOST | PATH SIGN VALUE | PATH "in" "(" VALUE ("," VALUE)* ")" | PATH "exists"
 *              | ("any" | "all") "(" PATH "," or ")" | "count" "(" PATH ("," or)? ")" SIGN NUMBER
 *
 * A bare word is a host name, or a pattern such as `db-*` or `db-[1-3]`. In `any`, `all` and `count`, paths after the
 * comma are relative to a list element.
 * @throws QueryError with the column of the problem. No other error is thrown.
 */
export const parseQuery = (query: string): Expression => new Parser(query).whole();

/** Parses a condition on one list element. The syntax is the same, except that host names are not allowed. */
export const parseCondition = (query: string): Expression => new Parser(query, 1).whole();

class Parser {
  readonly #query: string;
  readonly #tokens: readonly Token[];
  #position = 0;
  #depth = 0;
  /** Number of list functions that enclose the current position. */
  #listDepth: number;
  /** The path of the current condition, or of its outermost list. */
  #subject = '';

  constructor(query: string, lists = 0) {
    this.#query = query;
    this.#listDepth = lists;
    this.#tokens = tokensOf(query);
  }

  whole(): Expression {
    const expression = this.#or();
    const rest = this.#peek();
    if (rest.is !== 'end') this.#fail(rest, `expected "and", "or" or end of input, found "${rest.text}"`);
    return expression;
  }

  #or(): Expression {
    return this.#joined('or', () => this.#joined('and', () => this.#not()));
  }

  #joined(word: 'and' | 'or', part: () => Expression): Expression {
    const parts = [part()];
    while (this.#accept('word', word)) parts.push(part());
    return parts.length === 1 ? (parts[0] as Expression) : { is: word, parts };
  }

  #not(): Expression {
    if (!this.#accept('word', 'not')) return this.#primary();
    return this.#nested(() => ({ is: 'not', part: this.#not() }));
  }

  #primary(): Expression {
    if (this.#accept('sign', '(')) {
      const inner = this.#nested(() => this.#or());
      this.#expect(')');
      return inner;
    }
    const token = this.#next();
    if (token.is === 'word' && LIST_FUNCTIONS.has(token.text) && this.#accept('sign', '('))
      return this.#listFunction(token);
    if (token.is === 'word' && (token.text === '*' || token.text === 'all')) return { is: 'all' };
    if (token.is !== 'word' || KEYWORDS.has(token.text)) {
      this.#fail(token, token.is === 'end' ? 'unexpected end of input' : `unexpected "${token.text}"`);
    }
    return this.#pathOrHost(token);
  }

  #pathOrHost({ text: path, column }: Token): Expression {
    if (this.#listDepth === 0) this.#subject = path;
    const next = this.#peek();
    if (next.is === 'sign' && COMPARISONS.has(next.text)) {
      this.#position++;
      // `memory=high` and `cpus=2` select by a label. The kernel reserves some memory, so `memory = 4 GB` would never match.
      const isFact = /^[<>]/.test(next.text) || (path === 'cpus' && next.column > column + path.length);
      const fact = this.#listDepth === 0 && isFact ? EVERYDAY_NAMES.get(path) : undefined;
      const [start, value] = [this.#peek(), this.#value()];
      if (fact === 'mem.total' && /^[\d.]+$/.test(value.text)) this.#fail(start, 'memory needs a unit, as in 4 GB');
      return { is: 'compare', path: fact ?? path, how: next.text as Comparison, value, column };
    }
    if (this.#accept('word', 'exists')) return { is: 'exists', path, column };
    if (this.#accept('word', 'in')) return { is: 'in', path, values: this.#values(), column };
    // Fact paths contain a dot, and host names do not.
    if (path.includes('.') || this.#listDepth > 0)
      this.#fail(next, `expected = != < <= > >= ~ in or exists after "${path}"`);
    const hosts = path.includes(':') ? undefined : namedHosts(path, column);
    return hosts ?? this.#fail({ ...next, column }, `"${path}" is not a valid host name`);
  }

  /** Parses the rest of a call after `any(`, `all(` or `count(`. */
  #listFunction({ text: how }: Token): Expression {
    const list = this.#next();
    if (list.is !== 'word' || KEYWORDS.has(list.text)) this.#fail(list, `${how}(…) expects a list, such as mounts`);
    const { text: path, column } = list;
    if (this.#listDepth === 0) this.#subject = path;
    if (how === 'count') return this.#count(path, column);
    if (!this.#accept('sign', ',')) this.#fail(this.#peek(), `expected "," and a condition after ${how}(${path}`);
    const part = this.#elementCondition();
    this.#expect(')');
    return { is: 'elements', which: how === 'any' ? 'any' : 'all', path, part, column };
  }

  #count(path: string, column: number): Expression {
    const part = this.#accept('sign', ',') ? this.#elementCondition() : undefined;
    this.#expect(')');
    const sign = this.#next();
    if (sign.is !== 'sign' || sign.text === '~' || !COMPARISONS.has(sign.text))
      this.#fail(sign, 'expected = != < <= > or >= and a number after "count(…)"');
    const at = this.#peek();
    const value = this.#value();
    if (value.number === undefined) this.#fail(at, `expected a number, found "${value.text}"`);
    return { is: 'count', path, ...(part && { part }), how: sign.text as Comparison, value, column };
  }

  #elementCondition(): Expression {
    this.#listDepth++;
    const part = this.#nested(() => this.#or());
    this.#listDepth--;
    return part;
  }

  #values(): readonly Literal[] {
    this.#expect('(');
    const values = [this.#value()];
    while (this.#accept('sign', ',')) values.push(this.#value());
    this.#expect(')');
    return values;
  }

  #value(): Literal {
    const token = this.#next();
    if (token.is === 'quoted') return literal(token.text, true);
    if (token.is === 'word') {
      const { text: unit } = this.#peek();
      // Labels and local facts may be text, in which the space would matter.
      const hasUnit =
        !/^(label|local)\./.test(this.#subject) && isQuantity(`${token.text} ${unit}`) && this.#accept('word', unit);
      return literal(hasUnit ? `${token.text} ${unit}` : token.text, false);
    }
    return this.#fail(token, token.is === 'end' ? 'expected a value' : `expected a value, found "${token.text}"`);
  }

  #nested(inner: () => Expression): Expression {
    if (++this.#depth > MAX_DEPTH) this.#fail(this.#peek(), `nested more than ${MAX_DEPTH} levels deep`);
    const expression = inner();
    this.#depth--;
    return expression;
  }

  #expect(sign: string): void {
    const token = this.#next();
    if (token.is === 'sign' && token.text === sign) return;
    this.#fail(token, `expected "${sign}"${token.is === 'end' ? '' : `, found "${token.text}"`}`);
  }

  #accept(is: Token['is'], text: string): boolean {
    const token = this.#peek();
    if (token.is !== is || token.text !== text) return false;
    this.#position++;
    return true;
  }

  #peek(): Token {
    return this.#tokens[Math.min(this.#position, this.#tokens.length - 1)] as Token;
  }

  #next(): Token {
    const token = this.#peek();
    this.#position++;
    return token;
  }

  #fail({ column }: Token, problem: string): never {
    throw new QueryError(this.#query, column, problem);
  }
}
