import { parseAllDocuments, visit } from 'yaml';
import type { Engine } from '../jinja/engine.ts';
import { JinjaError } from '../jinja/error.ts';
import { dateFilters, now } from '../jinja/filters/dates.ts';
import { passwordHash } from '../jinja/filters/password-hash.ts';
import { randomFilters } from '../jinja/filters/random.ts';
import { ansibleEngine } from '../jinja/index.ts';
import { Callable, type Dict, floatOf, representation } from '../jinja/values.ts';
import { lookupKey } from './spec.ts';

/** Parses like PyYAML, for which `y`, `08` and `1e3` are strings. Dates stay strings too. */
function documentsIn(text: string): readonly unknown[] {
  const options = { version: '1.1', merge: true, uniqueKeys: false, logLevel: 'silent' } as const;
  return parseAllDocuments(text, options).map((document) => {
    const [error] = document.errors;
    // The message would quote the text, which can hold secrets.
    if (error !== undefined) throw new JinjaError('value', `invalid YAML in line ${error.linePos?.[0].line}`);
    visit(document, {
      Scalar(role, node) {
        const { value, source = '' } = node;
        const isText = /^([yn]|[-+]?0\d*[89]\d*|[-+]?\d+e[-+]?\d+|[-+]?[\d.]+e\d+)$/i.test(source);
        if (isText || value instanceof Date) node.value = source;
        else if (typeof value === 'number' && source.includes('.') && role !== 'key') node.value = { $float: value };
      },
    });
    return document.toJS({ reviver: (_, value) => (isFloatMarker(value) ? floatOf(value.$float) : value) });
  });
}

const isFloatMarker = (value: unknown): value is { readonly $float: number } =>
  typeof value === 'object' && value !== null && '$float' in value;

const FILTERS: Engine['filters'] = {
  ...dateFilters,
  ...randomFilters(true),
  password_hash: passwordHash,
  from_yaml_all: (value) => (typeof value === 'string' ? documentsIn(value) : value),
  from_yaml: (value) => {
    const [first = null, ...others] = typeof value === 'string' ? documentsIn(value) : [value];
    if (others.length > 0) throw new JinjaError('value', 'from_yaml found several documents: use from_yaml_all');
    return first;
  },
};

/**
 * Creates the engine for host tasks, which has more filters than that of a plan.
 * @param lookups the results of the lookups that the plan has run, by `lookupKey`
 */
export function hostEngine(lookups: Dict = {}): Engine {
  const replay = (name: string) =>
    new Callable((positional, named) => {
      const key = lookupKey(name, positional, named);
      if (Object.hasOwn(lookups, key)) return lookups[key];
      throw new JinjaError('unsupported', `the plan has no result for the ${representation(positional[0])} lookup`);
    });
  return ansibleEngine(undefined, { now, lookup: replay('lookup'), query: replay('query'), q: replay('q') }, FILTERS);
}
