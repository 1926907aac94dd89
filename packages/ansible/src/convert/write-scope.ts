import { namesIn } from '../jinja/names.ts';
import { isDict } from '../jinja/values.ts';
import type { Code } from './code.ts';
import { conditionCode, grouped } from './condition-code.ts';
import type { Usage } from './context.ts';
import { type Locals, literal, writeData } from './expression.ts';
import { loopOf, within } from './loop.ts';
import type { Condition } from './names.ts';
import { isAlwaysTrueOnTargets } from './other-systems.ts';
import type { Entry } from './read-task.ts';

/** Generates the loops, variables and conditions around tasks. */
export class ScopeWriter {
  readonly #code: Code;
  readonly #registered: ReadonlySet<string>;
  readonly #mayRead: (names: readonly string[], name: string) => boolean;
  /** Variables of enclosing loops over task results. Their values are only known on the host. */
  readonly #itemsOnHost: string[] = [];

  constructor(code: Code, { registered, plan }: Usage) {
    this.#code = code;
    this.#registered = registered;
    this.#mayRead = (names, name) => (plan?.flow.closure(names) ?? names).includes(name);
  }

  /**
   * Wraps a task in its loop, variables and conditions. Conditions that use the loop variable are evaluated per item.
   */
  around(
    entry: Entry,
    isInclude: boolean,
    conditions: readonly Condition[],
    locals: Locals,
    inner: (locals: Locals) => void,
  ): void {
    const loop = loopOf(entry, locals);
    if (isDict(entry.vars) && Object.keys(entry.vars).length > 0) {
      // Variables are evaluated when they are read, so they can use the loop variable, and the loop can use them.
      const { vars, ...rest } = entry;
      const usesVars = ({ node }: Condition) => namesIn(node).some((name) => Object.hasOwn(vars, name));
      const isPerItem = loop !== undefined && conditions.some(usesVars);
      const body = () =>
        isPerItem
          ? this.around(rest, false, [], locals, (own) => this.when(conditions, own, () => inner(own)))
          : this.around(rest, false, conditions, locals, inner);
      this.call('t.with', vars, body, isInclude ? ", 'include params'" : '');
      return;
    }
    if (loop === undefined) {
      this.when(conditions, locals, () => inner(locals));
      return;
    }
    // Conditions that don't use the item go outside the loop, because they may guard whether the list exists.
    const firstPerItem = conditions.findIndex(({ node }) =>
      loop.names.some((name) => this.#mayRead(namesIn(node), name)),
    );
    const split = firstPerItem === -1 ? conditions.length : firstPerItem;
    this.when(conditions.slice(0, split), locals, () => {
      const isOnHost = loop.reads.some((name) => this.#registered.has(name));
      if (isOnHost) this.#itemsOnHost.push(loop.name);
      const own = within(locals, loop.name, this.#itemsOnHost);
      this.#code.block(`for (const ${loop.identifier} of ${loop.code}) {`, () =>
        this.when(conditions.slice(split), own, () => inner(own)),
      );
      if (isOnHost) this.#itemsOnHost.pop();
    });
  }

  /** Writes `callee(data, () => { … })`, or only the body if there is no data. */
  call(callee: string, data: Entry | readonly string[], body: () => void, moreArguments = ''): void {
    if (Object.keys(data).length === 0) {
      body();
      return;
    }
    writeData(this.#code, `${callee}(`, data, ', () => {');
    this.#code.indented(body);
    this.#code.line(`}${moreArguments});`);
  }

  when(conditions: readonly Condition[], locals: Locals, then: () => void): void {
    const [first, ...more] = conditions.filter(({ node }) => !isAlwaysTrueOnTargets(node));
    if (first === undefined) {
      then();
      return;
    }
    const isOnHost = ({ node }: Condition) =>
      namesIn(node).some((name) => this.#registered.has(name) || this.#itemsOnHost.includes(name));
    if (isOnHost(first)) {
      this.#code.block(`t.when(${literal(first.text)}, () => {`, () => this.when(more, locals, then), '});');
      return;
    }
    const lineFor = (all: readonly Condition[]): string => {
      const parts = all.map(({ node, text }) => {
        const code = conditionCode(node, locals);
        return code === undefined ? `t.is(${literal(text)})` : all.length === 1 ? code : grouped(node, code, 'and');
      });
      return `if (${parts.join(' && ')}) {`;
    };
    // Take as many conditions as fit into one line.
    const count = [...more, undefined].findIndex(
      (next, i) => next === undefined || isOnHost(next) || !this.#code.fits(lineFor([first, ...more.slice(0, i + 1)])),
    );
    this.#code.block(lineFor([first, ...more.slice(0, count)]), () => this.when(more.slice(count), locals, then));
  }
}
