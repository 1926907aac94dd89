import { familyOfOs } from '@rolecall/protocol/os-family';
import { DISTRIBUTIONS, familyFacts } from '../facts.ts';
import { JinjaError } from '../jinja/error.ts';
import { evaluate } from '../jinja/evaluate.ts';
import { ansibleEngine } from '../jinja/index.ts';
import type { Expression } from '../jinja/nodes.ts';
import { readExpression } from '../jinja/read-template.ts';
import type { Names } from '../jinja/scope.ts';
import { isTrue, OnHost, Undefined } from '../jinja/values.ts';
import { targetFamilies } from './target-families.ts';

/** Ends the evaluation of an expression that depends on more than the operating system. */
function unknown(name: string): never {
  throw new JinjaError('on_host', `${name} differs between hosts`);
}

const engine = ansibleEngine();

const factsOf = (id: string): Readonly<Record<string, unknown>> => ({
  system: 'Linux',
  ...familyFacts(id),
  distribution: DISTRIBUTIONS[id],
  service_mgr: 'systemd',
});

/** Returns the variables that are the same on every host of a distribution. */
function namesOf(id: string): Names {
  const facts = factsOf(id);
  return {
    get(name) {
      if (name === 'ansible_facts') return new Facts(facts);
      return (name.startsWith('ansible_') ? facts[name.slice('ansible_'.length)] : undefined) ?? unknown(name);
    },
  };
}

class Facts extends OnHost {
  readonly label = 'ansible_facts';
  readonly #facts: Readonly<Record<string, unknown>>;

  constructor(facts: Readonly<Record<string, unknown>>) {
    super();
    this.#facts = facts;
  }

  member(name: string): unknown {
    return this.#facts[name] ?? unknown(name);
  }
}

/** Evaluates a condition from the operating system alone. Returns undefined if it depends on anything else. */
function evaluateStatically(node: Expression, names: Names): boolean | undefined {
  switch (node.is) {
    case 'not': {
      const operand = evaluateStatically(node.of, names);
      return operand === undefined ? undefined : !operand;
    }
    case 'and':
    case 'or': {
      const [left, right] = [evaluateStatically(node.left, names), evaluateStatically(node.right, names)];
      const deciding = node.is === 'or';
      if (left === deciding || right === deciding) return deciding;
      return left === undefined || right === undefined ? undefined : !deciding;
    }
    case 'test':
      if (node.name === 'defined' || node.name === 'undefined') return undefined;
      break;
  }
  try {
    const value = evaluate(node, names, engine);
    return value instanceof OnHost || value instanceof Undefined ? undefined : isTrue(value);
  } catch (error) {
    if (error instanceof JinjaError) return undefined;
    throw error;
  }
}

const targets = (): readonly Names[] =>
  Object.keys(DISTRIBUTIONS)
    .filter((id) => targetFamilies().includes(familyOfOs(id)))
    .map(namesOf);

/** Returns true if a condition is always false on the systems that the import is for. */
export const isForOtherSystems = (condition: Expression): boolean =>
  targets().every((names) => evaluateStatically(condition, names) === false);

/** Returns true if a condition is always true on the systems that the import is for. */
export const isAlwaysTrueOnTargets = (condition: Expression): boolean =>
  targets().every((names) => evaluateStatically(condition, names) === true);

/** Returns the strings that an expression yields on those systems, or undefined if it depends on anything else. */
export function textsOnTargets(code: string): readonly string[] | undefined {
  try {
    const values = targets().map((names) => evaluate(readExpression(code), names, engine));
    return values.every((value) => typeof value === 'string') ? values : undefined;
  } catch (error) {
    if (error instanceof JinjaError) return undefined;
    throw error;
  }
}
