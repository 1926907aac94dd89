import { PAGE_SCOPES, PROPERTY_OWNERS, ROLE_SCOPE, SITE_SCOPE } from './context.ts';
import type { Sample } from './extract.ts';

const IMPORTS = /^(?:import [^;]*;\s*)*/;
const PREAMBLE = "import type * as sdk from '@rolecall/roles'; declare function omitted<T extends object>(): T;";

/** TypeScript infers the omitted properties from the call, except for these generic functions. */
const REQUIRED_PROPERTIES: Readonly<Record<string, string>> = {
  defineSite: "<Pick<sdk.SiteInput, 'name' | 'hosts' | 'use'>>",
  defineRole: '<{ name: string; resources: () => [] }>',
};

/** Turns a sample into a module with the page's line numbers. `exporters` has the package of each importable name. */
export function completeSample({ page, line, code }: Sample, exporters: ReadonlyMap<string, string>): string {
  const imports = IMPORTS.exec(code)?.[0] ?? '';
  const body = fillOmissions(enclose(code.slice(imports.length)));
  // Readers will copy a sample that imports the SDK as a whole file, so it must import everything itself.
  const isWholeFile = code.includes("from '@rolecall/roles'");
  const scope = { ...(isWholeFile ? {} : body.includes('.on(') ? SITE_SCOPE : ROLE_SCOPE), ...PAGE_SCOPES[page] };
  const declarations = [...new Set(body.match(/\w+/g))]
    .filter((name) => !declares(code, name))
    .map((name) => {
      if (Object.hasOwn(scope, name)) return `declare const ${name}: ${scope[name]};`;
      return !isWholeFile && exporters.has(name) ? `import { ${name} } from '${exporters.get(name)}';` : '';
    });
  return `${PREAMBLE}${declarations.join('')}${'\n'.repeat(line - 1)}${imports}${body}`;
}

const declares = (code: string, name: string): boolean =>
  new RegExp(`^(export )?(const|let|function|import|import type) (\\{[^}]*)?\\b${name}\\b`, 'm').test(code);

/** Puts a property into its object, list items into an array, and a function's body into a function. */
function enclose(code: string): string {
  const property = /^(\w+):/.exec(code)?.[1];
  // Left alone, an unknown property would pass as a labelled statement.
  if (property !== undefined) return `${PROPERTY_OWNERS[property] ?? 'addToPropertyOwners({'} ${code}});`;
  if (code.startsWith('...') || code.endsWith(',\n')) return `[${code}];`;
  return /^return /m.test(code) ? `() => {${code}};` : code;
}

/** Replaces each `…` that stands for a function's body or an object's other properties. */
function fillOmissions(code: string): string {
  const filled = code.replace(/(?<=(?:\)|=>) )\{ … \}/g, '{ throw 0; }');
  const omission = /(?<=[{,]\s+)…(,|(?=\s+\}))/.exec(filled);
  if (omission === null) return filled;
  // The spread comes first, so that it does not hide the types of the properties that are shown.
  const start = startOfObject(filled, omission.index);
  const shown = filled.slice(start, omission.index) + filled.slice(omission.index + omission[0].length);
  const callee = /(\w+)\(\{$/.exec(filled.slice(0, start))?.[1] ?? '';
  return fillOmissions(`${filled.slice(0, start)} ...omitted${REQUIRED_PROPERTIES[callee] ?? ''}(),${shown}`);
}

/** Returns the position after the brace that encloses `position`. */
function startOfObject(code: string, position: number): number {
  let depth = 1;
  for (let index = position; index >= 0; index--) {
    if (code[index] === '}') depth++;
    if (code[index] === '{' && --depth === 0) return index + 1;
  }
  return 0;
}
