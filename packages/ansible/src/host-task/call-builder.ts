import { JinjaError } from '../jinja/error.ts';
import { given } from '../jinja/evaluate.ts';
import { needsHost } from '../jinja/host-filters.ts';
import { filtersIn, lookupsIn, membersIn, namesIn } from '../jinja/names.ts';
import { templateOf, textParts } from '../jinja/parse-cache.ts';
import { readExpression } from '../jinja/read-template.ts';
import { type Dict, isDict, isList, OnHost } from '../jinja/values.ts';
import { listLookup } from '../loops.ts';
import { known } from '../modules/values.ts';
import { Conditional, Recorded } from '../recorded.ts';
import { HostCondition, Registered } from '../registered.ts';
import { availableIn, Incomplete, UnavailableError } from '../unavailable.ts';
import { Implied, Literal, type Variables } from '../variables.ts';
import { factGap } from './fact-gaps.ts';
import { foreignAnswersIn } from './foreign-filters.ts';
import { jinjaGap } from './jinja-gaps.ts';
import { type Call, encode, lookupKey, mapChildren } from './spec.ts';

/** Returns true if any of the variables is recorded on the host, or refers to a recorded variable. */
export function readsRecorded(names: readonly string[], variables: Variables): boolean {
  return [...variables.closure(names)].some((name) => variables.raw(name) instanceof Recorded);
}

/** Returns the resources behind the result of an ordinary task, or undefined if the value is something else. */
function watchedIds(value: unknown): readonly string[] | undefined {
  if (value instanceof Registered) return value.ids;
  if (!isDict(value) || !isList(value.results) || !value.results.some((item) => item instanceof Registered))
    return undefined;
  return value.changed instanceof HostCondition ? (value.changed.guard.changed ?? []) : [];
}

/** Evaluates as much of a task as a plan can, and collects the variables that the host needs for the rest. */
export class CallBuilder {
  readonly #variables: Variables;
  readonly #values: Record<string, unknown> = {};
  readonly #lookups: Record<string, unknown> = {};
  readonly #facts = new Set<string>();
  readonly #watches: Record<string, readonly string[]> = {};
  readonly #overrides: NonNullable<Call['overrides']>[number][] = [];
  readonly #seen = new Set<string>();
  readonly #members = new Set<string>();
  readonly #texts: string[] = [];
  readonly #isExact: boolean;

  constructor(variables: Variables, isExact = false) {
    this.#isExact = isExact;
    this.#variables = variables;
  }

  isOnHost(names: readonly string[]): boolean {
    return [...this.#variables.closure(names)].some((name) => {
      const raw = this.#variables.raw(name);
      return raw instanceof Recorded || raw instanceof OnHost || watchedIds(raw) !== undefined;
    });
  }

  /** Returns a value in the format of `encode`, with Jinja only where the host must evaluate it. */
  value(raw: unknown): unknown {
    if (raw instanceof Literal) return encode(raw.value);
    if (raw instanceof Implied) return this.value(raw.value);
    if (isList(raw) || isDict(raw)) return mapChildren(raw, (child) => this.value(child));
    if (typeof raw !== 'string') return encode(raw);
    return this.#evaluateOrSend(raw, /\{[{%]/.test(raw) ? textParts(raw) : [], () => this.#variables.fill(raw));
  }

  /** Like `value`, for the text of a template. */
  template(text: string): unknown {
    const result = this.#evaluateOrSend(text, templateOf(text), () => this.#variables.render(text));
    return result === text || typeof result !== 'string' ? result : { $text: result };
  }

  #evaluateOrSend(text: string, parsed: unknown, evaluate: () => unknown): unknown {
    try {
      // Only the host's `b64decode` keeps bytes that are not UTF-8.
      const mayBeBinary = this.#isExact && filtersIn(parsed).includes('b64decode');
      const value = mayBeBinary || this.isOnHost(namesIn(parsed)) ? undefined : encode(known(evaluate()));
      if (value !== undefined && !JSON.stringify(value).includes('\ufffd')) return value;
    } catch (error) {
      // The host has the secrets, and it only needs the other values if the task is not skipped.
      if (!(error instanceof JinjaError) || error.code === 'unsupported' || error.code === 'syntax') throw error;
    }
    this.#send(text, parsed);
    return text;
  }

  conditions(conditions: readonly string[]): readonly string[] {
    for (const condition of conditions) this.#send(condition, readExpression(condition));
    return conditions;
  }

  /** Sends the variables of a template that the host evaluates in any case. */
  text(text: string): void {
    this.#send(text, textParts(text));
  }

  /** Sends a variable to the host even if no expression mentions it. */
  variable(name: string): void {
    this.#send(name, { is: 'name', name });
  }

  /** The host has none of the role's files, so the plan runs the lookups and sends their results. */
  #addLookups(parsed: unknown): void {
    for (const call of lookupsIn(parsed)) {
      const name = namesIn(call.of)[0] ?? '';
      try {
        const key = lookupKey(name, ...given(call.args, (argument) => known(this.#variables.compute(argument))));
        this.#lookups[key] = known(this.#variables.compute(call));
      } catch (error) {
        if (!(error instanceof JinjaError)) throw error;
        const [type] = call.args.positional;
        const runsOnHost = needsHost(call) || (type?.is === 'literal' && listLookup(type.value) !== undefined);
        if (runsOnHost && !call.args.named.errors && error.code !== 'unsupported') {
          this.#addLookups(call.args);
          continue;
        }
        throw new JinjaError('unsupported', `the plan must run this \`${name}\` for the host, but ${error.message}`);
      }
    }
  }

  #send(text: string, parsed: unknown): void {
    const names = namesIn(parsed);
    if (names.includes('vars') && /\bvars\s*\[/.test(text))
      throw new JinjaError('unsupported', '`vars` is not available on the host: move it into a variable');
    this.#addLookups(parsed);
    const answers = foreignAnswersIn(parsed, this.#variables, (read) => this.isOnHost(read));
    Object.assign(this.#lookups, answers);
    const filter = filtersIn(parsed).find((name) => this.#variables.isCustomFilter(name));
    if (filter !== undefined) {
      throw new JinjaError('unsupported', `the filter ${filter} is not available on the host: move it into a variable`);
    }
    const gap = this.#isExact && (jinjaGap(parsed) ?? factGap(parsed, this.#variables));
    if (gap) throw new JinjaError('unsupported', gap);
    this.#texts.push(text);
    for (const member of membersIn(parsed)) this.#members.add(member);
    for (const name of names) {
      if (this.#seen.has(name)) continue;
      this.#seen.add(name);
      this.#addVariable(name);
    }
  }

  /** Returns the value that applies as long as the host has not set a variable, and sends the conditional ones. */
  #fallbackOf(name: string, top: Recorded): unknown {
    // The variables of a later task, role or file apply too.
    const below = this.#variables.raw(name, 'include_vars');
    const isOverridden = top instanceof Conditional || (below instanceof Conditional && below.covers(top.fallback));
    let raw = top.fallback === undefined || isOverridden ? below : top.fallback;
    for (; raw instanceof Conditional; raw = raw.fallback) {
      this.#facts.add(raw.flag);
      this.#overrides.unshift([raw.flag, name, this.value(raw.value)]);
    }
    return raw instanceof Recorded ? raw.fallback : raw;
  }

  #addVariable(name: string): void {
    if (name === 'hostvars') return;
    const top = this.#variables.raw(name);
    if (top instanceof Recorded) this.#facts.add(name);
    const raw = top instanceof Recorded ? this.#fallbackOf(name, top) : top;
    // The host has gathered this fact.
    if (top instanceof Recorded && raw instanceof Incomplete) return;
    const ids = watchedIds(raw);
    if (ids !== undefined) this.#watches[name] = ids;
    else if (name === 'ansible_facts')
      this.#values[name] = encode(withoutHostValues(raw instanceof Literal ? availableIn(raw.value as Dict) : raw));
    else if (raw instanceof OnHost) {
      if (!(top instanceof Recorded))
        throw new JinjaError('on_host', `${name} is not recorded on this host${raw.hint}`);
    } else if (raw !== undefined) this.#values[name] = this.value(raw);
  }

  /** A host gets the facts of the others, but only those variables that the task names, since they can be secrets. */
  #hostvars(): unknown {
    const words = new Set(`${this.#texts.join(' ')} ${JSON.stringify(this.#values)}`.match(/\w+/g));
    const isNeeded = (name: string) => words.has(name) || (name.startsWith('ansible_') && name !== 'ansible_facts');
    const members = this.#members;
    for (const value of Object.values(this.#values).flat()) if (typeof value === 'string') members.add(value);
    // A name that is put together from `ansible_` usually means an interface.
    if (members.has('ansible_')) members.add('ansible_interfaces');
    const available = (value: unknown) => (isDict(value) ? availableIn(value, (name) => members.has(name)) : value);
    const entryOf = (own: Dict, name: string) => {
      try {
        return [[name, known(available(own[name]))]];
      } catch (error) {
        if ((error instanceof UnavailableError || name === 'ansible_managed') && !members.has(name)) return [];
        // The task fails on the host if it needs this variable.
        if (error instanceof JinjaError && error.code === 'undefined') return [];
        throw error;
      }
    };
    const hostvars = this.#variables.get('hostvars') as Dict;
    // This throws for an implicit localhost, which is not among the keys.
    for (const name of members) Reflect.get(hostvars, name);
    return mapChildren(hostvars, (own) =>
      encode(
        Object.fromEntries(
          Object.keys(own as Dict)
            .filter(isNeeded)
            .flatMap((name) => entryOf(own as Dict, name)),
        ),
      ),
    );
  }

  finish(): Pick<Call, 'variables' | 'lookups' | 'overrides' | 'facts' | 'watches'> {
    const hostvars = this.#seen.has('hostvars') ? { hostvars: this.#hostvars() } : {};
    const lookups = Object.keys(this.#lookups).length === 0 ? {} : { lookups: encode(this.#lookups) };
    return {
      variables: { ...this.#values, ...hostvars },
      ...lookups,
      ...(this.#overrides.length > 0 && { overrides: this.#overrides }),
      facts: [...this.#facts],
      watches: this.#watches,
    };
  }
}

const withoutHostValues = (facts: unknown): Dict =>
  Object.fromEntries(Object.entries(facts as Dict).filter(([, value]) => !(value instanceof OnHost)));
