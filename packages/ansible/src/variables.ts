import { copyOf } from './jinja/differences.ts';
import type { Engine } from './jinja/engine.ts';
import { JinjaError } from './jinja/error.ts';
import { evaluate } from './jinja/evaluate.ts';
import { hasFilter } from './jinja/index.ts';
import { namesInTexts } from './jinja/names.ts';
import type { Expression, Part } from './jinja/nodes.ts';
import { templateOf, textParts } from './jinja/parse-cache.ts';
import { readExpression } from './jinja/read-template.ts';
import { render } from './jinja/render.ts';
import type { Names } from './jinja/scope.ts';
import { type Dict, Float, isDict, isList, isTrue, omit, textOf, Undefined } from './jinja/values.ts';
import { Recorded } from './recorded.ts';
import { hasOwnText, isFloatConstant, parseLiteral } from './templated-types.ts';

/** Maximum depth of variables that refer to other variables. */
const MAX_DEPTH = 100;

/** A value whose text is data, such as a command's output. It is never evaluated as Jinja. */
export class Literal {
  readonly value: unknown;

  constructor(value: unknown) {
    this.value = value;
  }
}

/** The unevaluated value of a variable that only mirrors a keyword. */
export class Implied {
  readonly value: unknown;

  constructor(value: unknown) {
    this.value = value;
  }
}

/** Returns the value that `set_fact` stores. Before ansible-core 2.19, some words become booleans. */
export const factValue = (value: unknown, convertsBooleans: boolean): unknown =>
  convertsBooleans && typeof value === 'string' && /^(yes|no|true|false)$/i.test(value) ? /^[yt]/i.test(value) : value;

export const isTemplate = (text: string): boolean => /\{[{%#]/.test(text);

/** Protects a value that has been evaluated from being evaluated again when it is read as a variable. */
export const asData = (value: unknown): unknown =>
  (typeof value === 'string' ? isTemplate(value) : isList(value) || isDict(value)) ? new Literal(value) : value;

/** The sources of variables, from the lowest precedence to the highest. */
const SOURCES = [
  'play defaults',
  'role defaults',
  'inventory',
  'play vars',
  'exposed role vars',
  'role vars',
  'task vars',
  'include_vars',
  'set_fact',
  'role params',
  'include params',
  'extra vars',
  'built in',
  'scoped built in',
] as const;
export type VariableSource = (typeof SOURCES)[number];

/** The sources whose variables last only as long as a role, block or loop. */
const SCOPED: readonly VariableSource[] = [
  'role defaults',
  'role vars',
  'task vars',
  'role params',
  'include params',
  'scoped built in',
];

interface Layer {
  readonly values: Dict;
  readonly rank: number;
  readonly isScoped: boolean;
}

/** Ansible's variable store. Templates in values are evaluated lazily, when a variable is read. */
export class Variables implements Names {
  /** Sorted by precedence, highest last. */
  #layers: Layer[] = [];
  readonly #engine: Engine;
  readonly #isLegacy: boolean;
  readonly #minorVersion: number | undefined;
  /** Evaluated values. Cleared whenever a variable changes. */
  readonly #cache = new Map<string, unknown>();
  /** The keys with Jinja of the dictionaries that have been read. */
  readonly #templatedKeys = new Set<unknown>();
  #depth = 0;

  /**
   * @param isLegacy gives all sources other than defaults the same precedence, so the latest value wins
   * @param minorVersion replaces the one in `ansible_version`
   */
  constructor(engine: Engine, isLegacy = false, minorVersion?: number) {
    this.#minorVersion = minorVersion;
    this.#engine = engine;
    this.#isLegacy = isLegacy;
  }

  get(name: string): unknown {
    if (this.#cache.has(name)) return this.#cache.get(name);
    const raw = this.raw(name);
    if (raw === undefined) return undefined;
    if (raw instanceof Recorded) throw new JinjaError('on_host', `${name} is only known on the host: use t.onHost`);
    const value = this.fill(raw);
    this.#cache.set(name, value);
    return value;
  }

  /** Returns another store that uses the same engine. */
  empty(): Variables {
    return new Variables(this.#engine);
  }

  /** As in Ansible, a variable whose value needs an undefined one is undefined too. */
  isDefined(name: string): boolean {
    try {
      const value = this.get(name);
      return value !== undefined && (this.#isLegacy || !(value instanceof Undefined));
    } catch (error) {
      if (!this.#isLegacy && error instanceof JinjaError && error.code === 'undefined') return false;
      throw error;
    }
  }

  /** Returns a variable without evaluating it. Sources with a higher precedence than `upTo` are ignored. */
  raw(name: string, upTo: VariableSource = 'scoped built in'): unknown {
    const maxRank = SOURCES.indexOf(upTo);
    const defines = ({ values, rank }: Layer) =>
      rank <= maxRank && Object.hasOwn(values, name) && values[name] !== undefined;
    return this.#layers.findLast(defines)?.values[name];
  }

  /** Returns these variables, and every variable that their values refer to. */
  closure(names: readonly string[]): ReadonlySet<string> {
    const all = new Set(names);
    // Iterating a Set also visits entries that are added during the loop.
    for (const name of all) if (name !== 'hostvars') for (const other of namesInTexts(this.raw(name))) all.add(other);
    return all;
  }

  /** The minor version of the ansible-core release that the project was imported with. */
  get minorVersion(): number {
    const version = this.raw('ansible_version');
    return this.#minorVersion ?? (isDict(version) ? Number(version.minor) : Number.NaN);
  }

  isCustomFilter(name: string): boolean {
    return Object.hasOwn(this.#engine.filters, name) && !hasFilter(name);
  }

  /** Evaluates a condition whose variables are all known. */
  holds(condition: string): boolean {
    return isTrue(evaluate(readExpression(condition), this, this.#engine));
  }

  /** Returns the names of all variables. */
  names(): readonly string[] {
    return [...new Set(this.#layers.flatMap(({ values }) => Object.keys(values)))];
  }

  /** Adds variables that override earlier ones from the same source. Returns a function that removes them. */
  add(values: Dict, source: VariableSource): () => void {
    const rank = Math.min(SOURCES.indexOf(source), this.#isLegacy ? SOURCES.indexOf('inventory') : SOURCES.length);
    const layer = { values, rank, isScoped: SCOPED.includes(source) };
    this.#layers.splice(this.#layers.findLastIndex((other) => other.rank <= rank) + 1, 0, layer);
    this.#cache.clear();
    return () => {
      this.#layers.splice(this.#layers.lastIndexOf(layer), 1);
      this.#cache.clear();
    };
  }

  /** Returns a function that runs `work` with the scoped variables of this moment instead of the current ones. */
  capture(): (work: () => void) => void {
    const scoped = () => this.#layers.filter(({ isScoped }) => isScoped);
    const replace = (layers: readonly Layer[]): void => {
      this.#layers = [...this.#layers.filter(({ isScoped }) => !isScoped), ...layers].sort((a, b) => a.rank - b.rank);
      this.#cache.clear();
    };
    const captured = scoped();
    return (work) => {
      const current = scoped();
      replace(captured);
      try {
        work();
      } finally {
        replace(current);
      }
    };
  }

  /**
   * Recursively evaluates the templates in a value.
   * @throws JinjaError
   */
  fill(value: unknown): unknown {
    if (typeof value === 'string') return isTemplate(value) ? this.#fillText(value) : value;
    if (value instanceof Literal) return value.value;
    if (value instanceof Implied) return this.fill(value.value);
    if (isList(value))
      return copyOf(
        value,
        value.map((item) => this.fill(item)),
      );
    if (!isDict(value) || value === omit) return value;
    for (const key of Object.keys(value)) if (isTemplate(key)) this.#templatedKeys.add(key);
    return Object.fromEntries(Object.entries(value).map(([name, item]) => [name, this.fill(item)]));
  }

  /** Ansible only evaluates the Jinja in a dictionary's key once the key has become a loop item, or a part of one. */
  fillKeys(item: unknown): unknown {
    if (this.#isLegacy || this.#templatedKeys.size === 0) return item;
    if (this.#templatedKeys.has(item)) return this.fill(item);
    if (isList(item)) return item.map((part) => this.fillKeys(part));
    return isDict(item) && this.#templatedKeys.has(item.key) ? { ...item, key: this.fill(item.key) } : item;
  }

  #fillText(text: string): unknown {
    if (this.#depth >= MAX_DEPTH) throw new JinjaError('value', `${text.slice(0, 60)} refers to itself`);
    this.#depth++;
    try {
      const parts = textParts(text);
      const [only] = parts;
      if (parts.length === 1 && only?.is === 'print') return this.#fillExpression(only.value, text);
      const rendered = this.#renderKeepingNewlines(text, textParts);
      return this.minorVersion >= 19 && hasOwnText(text) ? rendered : parseLiteral(rendered);
    } finally {
      this.#depth--;
    }
  }

  /**
   * In ansible-core 2.14 and 2.16, a number becomes a string unless the template only names a variable that holds it.
   * A role that was imported alone has no known version, and keeps its numbers.
   */
  #fillExpression(node: Expression, text: string): unknown {
    const value = evaluate(node, this, this.#engine) ?? (this.minorVersion >= 19 ? null : '');
    const isNumber = typeof value === 'number' || value instanceof Float;
    if (!isNumber || this.#isLegacy || ![14, 16].includes(this.minorVersion)) return value;
    const source = node.is === 'name' ? this.raw(node.name) : text;
    return typeof source !== 'string' || isFloatConstant(source) ? value : textOf(value);
  }

  /** Evaluates the contents of a playbook's `{{ }}`. */
  evaluate(expression: string): unknown {
    return evaluate(readExpression(expression, true), this, this.#engine);
  }

  /** Evaluates a parsed expression. `answers` replaces the engine's, except in the values of variables. */
  compute(node: Expression, answers?: Engine['answers']): unknown {
    return evaluate(node, this, answers ? { ...this.#engine, answers } : this.#engine);
  }

  /** Renders a template. */
  render(text: string): string {
    return this.#renderKeepingNewlines(text, templateOf);
  }

  /** Jinja drops the final newline, and Ansible then restores any trailing newlines that are missing. */
  #renderKeepingNewlines(text: string, read: (text: string) => readonly Part[]): string {
    const rendered = render(read(text.replace(/\n$/, '')), this, this.#engine);
    return rendered + '\n'.repeat(Math.max(0, lineBreaksAtEnd(text) - lineBreaksAtEnd(rendered)));
  }
}

const lineBreaksAtEnd = (text: string): number => text.length - text.replace(/\n+$/, '').length;
