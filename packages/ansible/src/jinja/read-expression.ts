import { JinjaError } from './error.ts';
import type { Arguments, Arithmetic, Comparison, Expression, FilterCall } from './nodes.ts';
import type { Token } from './tokens.ts';

const COMPARISONS: readonly string[] = ['==', '!=', '<', '>', '<=', '>='];
const LITERALS: Readonly<Record<string, boolean | null>> = {
  true: true,
  True: true,
  false: false,
  False: false,
  none: null,
  None: null,
};
const NO_ARGUMENTS: Arguments = { positional: [], named: {} };

/** Parses expressions from tokens, with Jinja2's operator precedence. */
export class ExpressionReader {
  readonly #tokens: readonly Token[];
  #at = 0;

  constructor(tokens: readonly Token[]) {
    this.#tokens = tokens;
  }

  get now(): Token {
    const token = this.#tokens[Math.min(this.#at, this.#tokens.length - 1)];
    if (token === undefined) throw new JinjaError('syntax', 'empty expression');
    return token;
  }

  next(): Token {
    const { now } = this;
    this.#at++;
    return now;
  }

  isAt(text: string): boolean {
    return (this.now.type === 'name' || this.now.type === 'sign') && this.now.text === text;
  }

  /** Consumes the next token if it matches, and returns whether it did. */
  skip(text: string): boolean {
    const found = this.isAt(text);
    if (found) this.#at++;
    return found;
  }

  expect(text: string): void {
    if (!this.skip(text)) throw this.unexpected(`"${text}"`);
  }

  name(): string {
    if (this.now.type !== 'name') throw this.unexpected('a name');
    return this.next().text;
  }

  end(): void {
    if (this.now.type !== 'end') throw this.unexpected('the end of the expression');
  }

  unexpected(expected: string): JinjaError {
    const { type, text, line } = this.now;
    const found = type === 'end' ? 'nothing' : JSON.stringify(text);
    return new JinjaError('syntax', `expected ${expected}, found ${found}`, line);
  }

  /** Parses comma-separated expressions as a list. */
  tuple(): Expression {
    const first = this.expression();
    if (!this.isAt(',')) return first;
    const items = [first];
    while (this.skip(',') && this.now.type !== 'end' && !this.isAt(')')) items.push(this.expression());
    return { is: 'list', items, isTuple: true };
  }

  /** Parses an expression. `withChoice` allows the conditional form `a if b else c`. */
  expression(withChoice = true): Expression {
    let value = this.#or();
    while (withChoice && this.skip('if')) {
      const test = this.#or();
      const otherwise = this.skip('else') ? this.expression() : undefined;
      value = { is: 'choice', test, value, otherwise };
    }
    return value;
  }

  #or(): Expression {
    let left = this.#and();
    while (this.skip('or')) left = { is: 'or', left, right: this.#and() };
    return left;
  }

  #and(): Expression {
    let left = this.#not();
    while (this.skip('and')) left = { is: 'and', left, right: this.#not() };
    return left;
  }

  #not(): Expression {
    return this.skip('not') ? { is: 'not', of: this.#not() } : this.#compare();
  }

  #compare(): Expression {
    const first = this.#sum();
    const rest: (readonly [Comparison, Expression])[] = [];
    for (;;) {
      if (this.now.type === 'sign' && COMPARISONS.includes(this.now.text)) {
        rest.push([this.next().text as Comparison, this.#sum()]);
      } else if (this.skip('in')) {
        rest.push(['in', this.#sum()]);
      } else if (this.isAt('not') && this.#tokens[this.#at + 1]?.text === 'in') {
        this.#at += 2;
        rest.push(['not in', this.#sum()]);
      } else {
        return rest.length === 0 ? first : { is: 'compare', first, rest };
      }
    }
  }

  #binary(operators: readonly Arithmetic[], operand: () => Expression): Expression {
    let left = operand();
    for (;;) {
      const sign = operators.find((operator) => this.isAt(operator));
      if (sign === undefined) return left;
      this.#at++;
      left = { is: 'binary', sign, left, right: operand() };
    }
  }

  #sum(): Expression {
    return this.#binary(['+', '-'], () => this.#concat());
  }

  #concat(): Expression {
    const parts = [this.#product()];
    while (this.skip('~')) parts.push(this.#product());
    const [only] = parts;
    return parts.length === 1 && only !== undefined ? only : { is: 'concat', parts };
  }

  #product(): Expression {
    return this.#binary(['*', '/', '//', '%'], () => this.#binary(['**'], () => this.#unary(true)));
  }

  #unary(withFilters: boolean): Expression {
    const sign = this.isAt('-') ? 'minus' : this.isAt('+') ? 'plus' : undefined;
    if (sign !== undefined) this.#at++;
    const value: Expression =
      sign === undefined ? this.#postfix(this.#primary()) : { is: sign, of: this.#unary(false) };
    return withFilters ? this.#filtered(value) : value;
  }

  #primary(): Expression {
    const token = this.next();
    switch (token.type) {
      case 'name':
        return Object.hasOwn(LITERALS, token.text)
          ? { is: 'literal', value: LITERALS[token.text] ?? null }
          : { is: 'name', name: token.text, line: token.line };
      case 'string':
        return { is: 'literal', value: this.#strings(token.text) };
      case 'integer':
        return { is: 'literal', value: Number(token.text.replaceAll('_', '')) };
      case 'float':
        return { is: 'literal', value: Number(token.text.replaceAll('_', '')), float: true };
      default:
        this.#at--;
        return this.#bracketed();
    }
  }

  /** Concatenates adjacent string literals. */
  #strings(first: string): string {
    let text = first;
    while (this.now.type === 'string') text += this.next().text;
    return text;
  }

  #bracketed(): Expression {
    if (this.skip('(')) {
      if (this.skip(')')) return { is: 'list', items: [], isTuple: true };
      const value = this.tuple();
      this.expect(')');
      return value;
    }
    if (this.skip('[')) return { is: 'list', items: this.#commaSeparated(']', () => this.expression()) };
    if (this.skip('{')) {
      const entries = this.#commaSeparated('}', () => {
        const key = this.expression();
        this.expect(':');
        return [key, this.expression()] as const;
      });
      return { is: 'dict', entries };
    }
    throw this.unexpected('a value');
  }

  #commaSeparated<Item>(closing: string, item: () => Item): readonly Item[] {
    const items: Item[] = [];
    while (!this.skip(closing)) {
      items.push(item());
      if (!this.isAt(closing)) this.expect(',');
    }
    return items;
  }

  #postfix(start: Expression): Expression {
    let of = start;
    for (;;) {
      const { line } = this.now;
      if (this.skip('.')) {
        of =
          this.now.type === 'integer'
            ? { is: 'item', of, key: { is: 'literal', value: Number(this.next().text) } }
            : { is: 'attribute', of, name: this.name() };
      } else if (this.skip('[')) {
        of = this.#subscript(of);
      } else if (this.isAt('(')) {
        of = { is: 'call', of, args: this.arguments(), line };
      } else {
        return of;
      }
    }
  }

  #subscript(of: Expression): Expression {
    const part = () => (this.isAt(':') || this.isAt(']') ? undefined : this.expression());
    const from = part();
    if (from !== undefined && this.skip(']')) return { is: 'item', of, key: from };
    this.expect(':');
    const to = part();
    const step = this.skip(':') ? part() : undefined;
    this.expect(']');
    return { is: 'slice', of, from, to, step };
  }

  #filtered(start: Expression): Expression {
    let of = start;
    for (;;) {
      if (this.isAt('|')) of = { is: 'filter', of, ...this.filter() };
      else if (this.isAt('is')) of = this.#test(of);
      else if (this.isAt('(')) of = { is: 'call', of, line: this.now.line, args: this.arguments() };
      else return of;
    }
  }

  /** Parses `| name(…)`. The name may include a collection. */
  filter(): FilterCall {
    this.expect('|');
    return this.filterName();
  }

  /** Parses a filter without the leading `|`, as after `{% filter`. */
  filterName(): FilterCall {
    const { line } = this.now;
    return { ...this.#dotted(), args: this.isAt('(') ? this.arguments() : NO_ARGUMENTS, line };
  }

  /** Parses a dotted name such as `ansible.builtin.basename`, whose `name` is `basename`. */
  #dotted(): Pick<FilterCall, 'name' | 'fullName'> {
    const parts = [this.name()];
    while (this.skip('.')) parts.push(this.name());
    return { name: parts.at(-1) ?? '', ...(parts.length > 1 && { fullName: parts.join('.') }) };
  }

  #test(of: Expression): Expression {
    this.expect('is');
    const { line } = this.now;
    const isNegated = this.skip('not');
    const test: Expression = { is: 'test', of, name: this.#dotted().name, args: this.#testArguments(), line };
    return isNegated ? { is: 'not', of: test } : test;
  }

  #testArguments(): Arguments {
    if (this.isAt('(')) return this.arguments();
    const { type, text } = this.now;
    const isValue = type === 'sign' ? text === '[' || text === '{' : type !== 'end';
    if (!isValue || ['else', 'or', 'and', 'is', 'if', 'in', 'not'].some((word) => this.isAt(word))) return NO_ARGUMENTS;
    return { positional: [this.#postfix(this.#primary())], named: {} };
  }

  arguments(): Arguments {
    this.expect('(');
    const positional: Expression[] = [];
    const named: Record<string, Expression> = {};
    let spread: Expression | undefined;
    let spreadNamed: Expression | undefined;
    this.#commaSeparated(')', () => {
      if (this.skip('**')) spreadNamed = this.expression();
      else if (this.skip('*')) spread = this.expression();
      else if (this.now.type === 'name' && this.#tokens[this.#at + 1]?.text === '=') {
        const name = this.name();
        this.expect('=');
        named[name] = this.expression();
      } else positional.push(this.expression());
    });
    return { positional, named, spread, spreadNamed };
  }
}
