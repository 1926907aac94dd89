import type { Engine } from '../jinja/engine.ts';
import { JinjaError } from '../jinja/error.ts';
import { binaryFilters } from '../jinja/filters/binary.ts';
import { dateFilters, now } from '../jinja/filters/dates.ts';
import { passwordHash } from '../jinja/filters/password-hash.ts';
import { randomFilters } from '../jinja/filters/random.ts';
import { isRandomPassword } from '../jinja/host-filters.ts';
import { ansibleEngine } from '../jinja/index.ts';
import { withSignatures } from '../jinja/signatures.ts';
import { Callable, type Dict, representation } from '../jinja/values.ts';
import { combine, listLookup, lookUpList } from '../loops.ts';
import { passwordTerm } from '../password-term.ts';
import { lookupKey } from './spec.ts';

const FILTERS: Engine['filters'] = {
  ...dateFilters,
  ...withSignatures(binaryFilters),
  ...randomFilters(true),
  password_hash: passwordHash,
};

/**
 * Creates the engine for host tasks, which has more filters than that of a plan.
 * @param lookups the results of the lookups that the plan has run, by `lookupKey`, and Ansible's answers for filters
 */
export function hostEngine(lookups: Dict = {}): Engine {
  const replay = (name: string) =>
    new Callable((positional, named) => {
      const key = lookupKey(name, positional, named);
      if (Object.hasOwn(lookups, key)) return lookups[key];
      const [type, ...terms] = positional;
      if (isRandomPassword(positional)) return passwordTerm(String(terms[0]), named).generate();
      const list = listLookup(type);
      if (list !== undefined) {
        const items = lookUpList(list, terms);
        return name === 'lookup' && named.wantlist !== true && items.length > 0 ? combine(items) : items;
      }
      throw new JinjaError('unsupported', `the plan has no result for the ${representation(positional[0])} lookup`);
    });
  const globals = { now, lookup: replay('lookup'), query: replay('query'), q: replay('q') };
  const hasAnswers = Object.keys(lookups).some((key) => !key.startsWith('['));
  const answers = hasAnswers ? (key: string) => lookups[key] as string | undefined : undefined;
  return { ...ansibleEngine(undefined, globals, FILTERS), answers };
}
