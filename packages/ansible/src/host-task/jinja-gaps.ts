import { siteAnswers } from '../jinja/foreign.ts';
import { argumentErrorsIn, foreignFilterOf } from '../jinja/index.ts';
import { dictMethods, listMethods } from '../jinja/methods.ts';
import type { Expression, Part } from '../jinja/nodes.ts';
import { textMethods } from '../jinja/text-methods.ts';
import { hostEngine } from './host-engine.ts';

const { filters, tests } = hostEngine();

/** The methods of dates, `loop`, `cycler` and plain values. */
const METHODS = [
  ...'total_seconds strftime isoformat timestamp weekday cycle changed next reset'.split(' '),
  ...Object.keys({ ...textMethods, ...listMethods, ...dictMethods }),
];

/** The position of the argument that names another filter or test. */
const DELEGATES: Readonly<Record<string, number>> = { map: 0, select: 0, reject: 0, selectattr: 1, rejectattr: 1 };

function gapOf(node: Expression | Part): string | undefined {
  if (node.is === 'include' || node.is === 'import' || node.is === 'extends') return `\`${node.is}\` in a template`;
  if (node.is === 'call' && node.of.is === 'attribute' && !METHODS.includes(node.of.name))
    return `the method ${node.of.name}`;
  if (node.is !== 'filter' && node.is !== 'test') return undefined;
  if (siteAnswers() !== undefined && foreignFilterOf(node) !== undefined) return undefined;
  if (!Object.hasOwn(node.is === 'test' ? tests : filters, node.name)) return `the ${node.is} ${node.name}`;
  const argument = node.args.positional[DELEGATES[node.name] ?? -1];
  const name = argument?.is === 'literal' ? /\w+$/.exec(String(argument.value))?.[0] : undefined;
  return name === undefined || Object.hasOwn(node.name === 'map' ? filters : tests, name) ? undefined : name;
}

const gapsIn = (node: unknown): readonly string[] =>
  typeof node === 'object' && node !== null
    ? [gapOf(node as Expression) ?? [], ...Object.values(node).map(gapsIn)].flat()
    : [];

/** Returns the reason why a host could not evaluate parsed Jinja, whatever its variables are. */
export function jinjaGap(parsed: unknown): string | undefined {
  const [gap] = gapsIn(parsed);
  return gap === undefined ? argumentErrorsIn(parsed)[0] : `${gap} is not available on the host`;
}
