import { checkPrinted } from './differences.ts';
import type { Engine } from './engine.ts';
import { JinjaError } from './error.ts';
import { evaluate, given } from './evaluate.ts';
import type { Expression, FilterCall, Parameter, Part, Target } from './nodes.ts';
import { type Names, Scope } from './scope.ts';
import { Callable, isTrue, itemsOf, Namespace, textOf, Undefined } from './values.ts';

/** Thrown to implement `break` and `continue`. */
class Leaving extends Error {
  readonly how: 'break' | 'continue';
  /** The iteration's output so far. */
  text = '';

  constructor(how: 'break' | 'continue') {
    super(`{% ${how} %} outside of a loop`);
    this.how = how;
  }
}

/**
 * Renders a template.
 * @throws JinjaError, with the line number if it is known
 */
export const render = (parts: readonly Part[], names: Names, engine: Engine): string =>
  new Renderer(engine).all(parts, new Scope(names));

class Renderer {
  readonly #engine: Engine;
  /** Block overrides from child templates, most derived first. */
  readonly #blocks = new Map<string, (readonly Part[])[]>();

  constructor(engine: Engine) {
    this.#engine = engine;
  }

  all(parts: readonly Part[], scope: Scope): string {
    const parent = parts.find((part) => part.is === 'extends');
    if (parent?.is === 'extends') return atLine(parent.line, () => this.#extending(parent.name, parts, scope));
    let text = '';
    try {
      for (const part of parts) text += this.#renderPart(part, scope);
      return text;
    } catch (error) {
      if (error instanceof Leaving) error.text = text + error.text;
      throw error;
    }
  }

  #value(node: Expression, scope: Names): unknown {
    return evaluate(node, scope, this.#engine);
  }

  #renderPart(part: Part, scope: Scope): string {
    switch (part.is) {
      case 'text':
        return part.text;
      case 'print':
        return atLine(part.line, () => printed(checkPrinted(this.#value(part.value, scope), this.#engine)));
      case 'if': {
        const branch = part.branches.find(({ test }) => isTrue(this.#value(test, scope)));
        return this.all(branch?.body ?? part.otherwise, scope);
      }
      case 'for':
        return this.#loop(part, scope, this.#value(part.over, scope), 0);
      case 'set':
        this.#set(part.targets, this.#value(part.value, scope), scope);
        return '';
      case 'set-block':
        assign(part.target, this.#filtered(part.filters, this.all(part.body, new Scope(scope)), scope), scope);
        return '';
      case 'macro':
        scope.set(part.name, this.#macro(part.parameters, part.body, scope));
        return '';
      case 'call-block':
        return this.#callBlock(part, scope);
      case 'filter-block':
        return textOf(this.#filtered(part.filters, this.all(part.body, new Scope(scope)), scope));
      case 'with': {
        const own = new Scope(scope);
        for (const [name, value] of part.values) own.set(name, this.#value(value, scope));
        return this.all(part.body, own);
      }
      case 'include':
        return atLine(part.line, () => this.#include(part, scope));
      case 'import':
        atLine(part.line, () => this.#import(part, scope));
        return '';
      case 'extends':
        return '';
      case 'block':
        return this.#block([...(this.#blocks.get(part.name) ?? []), part.body], scope);
      case 'do':
        this.#value(part.value, scope);
        return '';
      case 'break':
      case 'continue':
        throw new Leaving(part.is);
    }
  }

  /** Renders the parent template. Outside its blocks, the child can only set variables. */
  #extending(name: Expression, parts: readonly Part[], scope: Scope): string {
    for (const part of parts) {
      if (part.is === 'block') this.#blocks.set(part.name, [...(this.#blocks.get(part.name) ?? []), part.body]);
      else if (part.is !== 'text' && part.is !== 'extends') this.#renderPart(part, scope);
    }
    return this.all(this.#load(textOf(this.#value(name, scope))), scope);
  }

  #block([body = [], ...others]: readonly (readonly Part[])[], scope: Scope): string {
    return this.all(body, new Scope(scope, { super: new Callable(() => this.#block(others, scope)) }));
  }

  #filtered(filters: readonly FilterCall[], text: string, scope: Names): unknown {
    return filters.reduce<unknown>((value, filter) => {
      const subject = new Scope(scope, { ' text': value });
      return this.#value({ is: 'filter', of: { is: 'name', name: ' text', line: filter.line }, ...filter }, subject);
    }, text);
  }

  #set(targets: readonly Target[], value: unknown, scope: Scope): void {
    const [first, ...more] = targets;
    const items = first !== undefined && more.length === 0 ? [value] : itemsOf(value);
    for (const [i, target] of targets.entries()) assign(target, items[i], scope);
  }

  #loop(part: Extract<Part, { is: 'for' }>, scope: Scope, over: unknown, depth: number): string {
    const bind = (item: unknown): Scope => {
      const own = new Scope(scope);
      const values = part.targets.length === 1 ? [item] : itemsOf(item);
      for (const [i, name] of part.targets.entries()) own.set(name, values[i]);
      return own;
    };
    const { test } = part;
    const all = itemsOf(over);
    const items = test === undefined ? all : all.filter((item) => isTrue(this.#value(test, bind(item))));
    if (items.length === 0) return this.all(part.otherwise, new Scope(scope));
    let text = '';
    for (const [i, item] of items.entries()) {
      const own = bind(item);
      const recurse = new Callable(([inner]) => this.#loop(part, scope, inner, depth + 1));
      own.set('loop', loopAt(items, i, depth, recurse));
      try {
        text += this.all(part.body, own);
      } catch (error) {
        if (!(error instanceof Leaving)) throw error;
        text += error.text;
        if (error.how === 'break') break;
      }
    }
    return text;
  }

  #macro(parameters: readonly Parameter[], body: readonly Part[], scope: Scope): Callable {
    return new Callable((positional, named) => {
      const own = new Scope(scope, { varargs: positional.slice(parameters.length), caller: named.caller });
      for (const [i, { name, otherwise }] of parameters.entries()) {
        const value = positional[i] ?? named[name];
        own.set(name, value ?? (otherwise === undefined ? new Undefined(name) : this.#value(otherwise, own)));
      }
      return this.all(body, own);
    });
  }

  #callBlock({ call, parameters, body }: Extract<Part, { is: 'call-block' }>, scope: Scope): string {
    if (call.is !== 'call') throw new JinjaError('syntax', '{% call %} requires a macro call');
    const callee = this.#value(call.of, scope);
    if (!(callee instanceof Callable)) throw new JinjaError('value', '{% call %} requires a macro call');
    const [positional, named] = given(call.args, (arg) => this.#value(arg, scope));
    return textOf(callee.call(positional, { ...named, caller: this.#macro(parameters, body, scope) }));
  }

  #load(name: string): readonly Part[] {
    const parts = this.#engine.load(name);
    if (parts === undefined) throw new JinjaError('value', `template ${name} not found`);
    return parts;
  }

  #include({ name, mayMiss }: Extract<Part, { is: 'include' }>, scope: Scope): string {
    const value = this.#value(name, scope);
    const candidates = (Array.isArray(value) ? value : [value]).map(textOf);
    const parts = candidates.map((candidate) => this.#engine.load(candidate)).find((loaded) => loaded !== undefined);
    if (parts === undefined && mayMiss) return '';
    return this.all(parts ?? this.#load(candidates.join(', ')), new Scope(scope));
  }

  #import({ name, as, names }: Extract<Part, { is: 'import' }>, scope: Scope): void {
    const own = new Scope(this.#engine.globals);
    this.all(this.#load(textOf(this.#value(name, scope))), own);
    const all = own.own();
    if (as !== undefined) scope.set(as, all);
    for (const [from, to] of names) scope.set(to, all[from]);
  }
}

/** Like Ansible, prints `None` as an empty string. */
const printed = (value: unknown): string => (value === null ? '' : textOf(value));

function atLine<Value>(line: number, work: () => Value): Value {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof JinjaError) || error.line !== undefined) throw error;
    throw new JinjaError(error.code, error.message, line);
  }
}

function assign({ name, attribute }: Target, value: unknown, scope: Scope): void {
  const namespace = scope.get(name);
  if (attribute === undefined) scope.set(name, value);
  else if (namespace instanceof Namespace) namespace.values[attribute] = value;
  else throw new JinjaError('value', `${name} is not a namespace() object`);
}

/** Builds the `loop` variable for one iteration. */
const loopAt = (items: readonly unknown[], i: number, depth: number, recurse: Callable): Callable =>
  new Callable(recurse.call, {
    index: i + 1,
    index0: i,
    revindex: items.length - i,
    revindex0: items.length - i - 1,
    first: i === 0,
    last: i === items.length - 1,
    length: items.length,
    depth: depth + 1,
    depth0: depth,
    previtem: items[i - 1],
    nextitem: items[i + 1],
    cycle: new Callable((values) => values[i % values.length]),
  });
