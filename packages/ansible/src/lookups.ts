import { requireTextFile } from './binary-files.ts';
import type { Answers } from './jinja/engine.ts';
import { JinjaError } from './jinja/error.ts';
import { askAnsible, siteAnswers } from './jinja/foreign.ts';
import { isRandomPassword, refuseInPlan } from './jinja/host-filters.ts';
import { expressionOf } from './jinja/regular-expression.ts';
import { Callable, type Dict, isDict, isList, isTrue, textOf } from './jinja/values.ts';
import { combine, itemsFor, LOOP_NAMES, listLookup, lookUpList } from './loops.ts';
import type { LookupCall } from './outside-lookups.ts';
import { passwordTerm } from './password-term.ts';
import { assertNotComputed } from './recorded.ts';
import type { RoleAssets } from './role-assets.ts';
import { lookUpFile } from './sources.ts';
import { allUnavailable } from './unavailable.ts';
import { asData, type Variables } from './variables.ts';

/** The data that lookups can access. */
export interface Found {
  readonly variables: () => Variables;
  readonly role: () => Pick<RoleAssets, 'file' | 'files' | 'variables' | 'project'> & { readonly name?: string };
  /** Sites imported by 0.1.0 unwrap a single list among the terms, turn an empty result into a string, and can ignore an unavailable lookup. */
  readonly isLegacy?: boolean;
  readonly isExact?: boolean;
  /** Returns undefined to leave the call to the built-in lookups. */
  readonly outside?: (call: LookupCall) => readonly unknown[] | undefined;
}

/**
 * The environment variables that the `env` lookup supports. They are the same everywhere, because tasks run as root.
 */
const ENVIRONMENT: Readonly<Record<string, string>> = { USER: 'root', LOGNAME: 'root', HOME: '/root' };

type Lookup = (terms: readonly unknown[], named: Dict, found: Found) => readonly unknown[];

const LOOKUPS: Readonly<Record<string, Lookup>> = {
  env: (terms) =>
    terms.map((term) => {
      const value = ENVIRONMENT[textOf(term)];
      if (value !== undefined) return value;
      throw new JinjaError(
        'unsupported',
        `cannot look up environment variable ${textOf(term)}: pass it as a variable instead`,
      );
    }),
  vars: (terms, named, { variables }) =>
    terms.map((term) => {
      assertNotComputed(variables().names(), textOf(term));
      const value = variables().get(textOf(term));
      if (value !== undefined) return value;
      if (named.default !== undefined) return named.default;
      throw new JinjaError('value', `variable ${textOf(term)} is undefined`);
    }),
  varnames: (terms, _, { variables }) => {
    assertNotComputed(variables().names());
    const patterns = terms.map((term) => expressionOf(textOf(term)));
    return variables()
      .names()
      .filter((name) => patterns.some((pattern) => pattern.test(name)));
  },
  file: (terms, { lstrip = false, rstrip = true }, { role }) =>
    terms
      .map((term) => requireTextFile(lookUpFile('files', textOf(term), role()), textOf(term)))
      .map((text) => (isTrue(lstrip) ? text.trimStart() : text))
      .map((text) => (isTrue(rstrip) ? text.trimEnd() : text)),
  template: (terms, { template_vars: own = {}, ...named }, { role, variables }) => {
    const option = Object.keys(named).find((name) => name.endsWith('_string'));
    if (option !== undefined)
      throw new JinjaError('unsupported', `\`${option}\` of the template lookup is not supported`);
    const values = Object.entries(own as Dict).map(([name, value]) => [name, asData(value)]);
    // The paths of the enclosing template would be wrong here.
    const paths = ['template_path', 'template_destpath'].filter((name) => variables().raw(name) !== undefined);
    const restore = variables().add(
      { ...allUnavailable(paths, 'is not available in a lookup'), ...Object.fromEntries(values) },
      'scoped built in',
    );
    try {
      return terms.map((term) => variables().render(lookUpFile('templates', textOf(term), role())));
    } finally {
      restore();
    }
  },
  first_found: (terms, named, { role }) => {
    const options = terms.find(isDict) ?? {};
    const files = terms.filter((term) => !isDict(term)).flat();
    return itemsFor('with_first_found', { files, ...options, ...named }, role());
  },
};

export const LOOKUP_NAMES: readonly string[] = [...Object.keys(LOOKUPS), ...LOOP_NAMES];

const ownName = (type: unknown): string =>
  textOf(type).replace(/^ansible\.builtin\.|^community\.general\.(?=flattened$|cartesian$)/, '');

/** Returns true if only Ansible has the lookup. The conversion records `password`. */
export const isForeignLookup = (type: unknown): boolean => ![...LOOKUP_NAMES, 'password'].includes(ownName(type));

/** The results of a lookup that has failed with `errors='ignore'`. */
const IGNORED: readonly unknown[] = [];

const MAX_VARIABLES = 100;

/** Repeats the call with each variable that the plugin turns out to read. */
function foreignLookup({ name, terms, named }: LookupCall, found: Found, answers: Answers): readonly unknown[] {
  const variables: Record<string, unknown> = {};
  const call = { kind: 'lookup', name, args: terms, named, owner: found.role().name ?? '', variables } as const;
  for (let count = 0; count <= MAX_VARIABLES; count++) {
    const { value, needs } = askAnsible(call, answers);
    if (needs === undefined) return value as readonly unknown[];
    const variable = found.variables().get(needs);
    // The conversion omits the variables that no task mentions, so Ansible may have this one.
    if (variable === undefined)
      throw new JinjaError('unsupported', `the \`${name}\` lookup reads \`${needs}\`, which the plan does not have`);
    variables[needs] = variable;
  }
  throw new JinjaError('unsupported', `the \`${name}\` lookup reads more than ${MAX_VARIABLES} variables`);
}

function runLookup([type, ...written]: readonly unknown[], { errors, wantlist: _, ...named }: Dict, found: Found) {
  const name = ownName(type);
  try {
    // Ansible evaluates Jinja in a term, as in 'keys/{{ user }}'.
    const isName = /^(env|file|password|template)$/.test(name);
    const terms = isName ? written.map((term) => found.variables().fill(term)) : written;
    const results = found.outside?.({ name, terms, named });
    if (results !== undefined) return results;
    const plugin = LOOKUPS[name];
    if (plugin !== undefined) return plugin(terms, named, found);
    const answers = siteAnswers();
    if (answers && isForeignLookup(name)) return foreignLookup({ name: textOf(type), terms, named }, found, answers);
    if (!LOOP_NAMES.includes(name)) throw new JinjaError('unsupported', `the \`${name}\` lookup is not available`);
    if (!found.isLegacy && listLookup(name)) return lookUpList(name, terms);
    // Every `with_*` loop is also a lookup.
    return itemsFor(`with_${name}`, terms.length === 1 ? terms[0] : terms, found.role());
  } catch (error) {
    // Ansible may succeed where we cannot run the lookup, so that is not an error to ignore.
    const isOurs = error instanceof JinjaError && error.code === 'unsupported' && found.role().project !== undefined;
    if (!found.isLegacy && !found.isExact && !LOOKUP_NAMES.includes(name)) throw error;
    if (found.isExact && error instanceof JinjaError && !/^(value|undefined)$/.test(error.code)) throw error;
    if (error instanceof JinjaError && errors === 'ignore' && !isOurs) return IGNORED;
    throw error;
  }
}

/** Creates `lookup` and `query`. `query` always returns a list. */
export function lookups(found: Found): Readonly<Record<string, Callable>> {
  const query = new Callable((all, named) => runLookup(all, named, found));
  const lookup = new Callable((all, named) => {
    if (isRandomPassword(all) && passwordTerm(textOf(all[1]), named)) refuseInPlan('a random password');
    const values = runLookup(all, named, found);
    if (values === IGNORED && isForeignLookup(all[0]) && !found.isLegacy) return named.wantlist === true ? [] : null;
    if (!found.isLegacy && (listLookup(all[0]) || isForeignLookup(all[0])) && values.length === 0) return values;
    return named.wantlist === true && isList(values) ? values : combine(values);
  });
  return { lookup, query, q: query };
}

/** Resolves an included template by its path or, failing that, by a unique suffix. */
export function includedTemplate(name: string, all: readonly string[]): string {
  const exactPath = `templates/${name}`;
  const matches = all.filter((path) => path.endsWith(`/${name}`));
  return all.includes(exactPath) || matches.length !== 1 ? exactPath : (matches[0] ?? exactPath);
}
