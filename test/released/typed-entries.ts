// The parts of the public interface that only the type checker knows.
import { isObjectLiteralExpression, type Node } from 'typescript/ast';
import { type Project, SymbolFlags, type Type } from 'typescript/sync';
import type { Entry } from './listing.ts';
import { fieldEntries } from './type-fields.ts';

const SDK_DEPTH = 3;
const JSON_DEPTH = 6;

function sourceFileOf({ program }: Project, file: string): Node {
  const source = program.getSourceFile(file);
  if (source === undefined) throw new Error(`TypeScript did not load ${file}.`);
  return source;
}

function exportsOf(project: Project, file: string): readonly { name: string; type: Type | undefined }[] {
  const { checker } = project;
  const module = checker.getSymbolAtLocation(sourceFileOf(project, file));
  return (module === undefined ? [] : checker.getExportsOfModule(module)).map((exported) => {
    const symbol = exported.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
    const isType = symbol.flags & SymbolFlags.Type;
    return {
      name: exported.name,
      type: isType ? checker.getDeclaredTypeOfSymbol(symbol) : checker.getTypeOfSymbol(symbol),
    };
  });
}

/**
 * Lists the exports of each entry point, with their fields, options and results.
 * @param entryPoints Maps import specifiers to files.
 */
export function sdkEntries(project: Project, entryPoints: ReadonlyMap<string, string>): readonly Entry[] {
  const all = [...entryPoints].flatMap(([specifier, file]) =>
    exportsOf(project, file).map((exported) => ({ ...exported, owner: `export ${specifier}` })),
  );
  const exportedTypes = all.flatMap(({ type }) => type?.id ?? []);
  return all.flatMap(({ owner, name, type }) => {
    const skip = new Set(exportedTypes.filter((id) => id !== type?.id));
    const fields = fieldEntries(type, `${owner} ${name}`, { checker: project.checker, depth: SDK_DEPTH, skip });
    return [[owner, name] as const, ...fields];
  });
}

/** Lists the API methods and their fields. `file` exports one type, which maps each method to its input and output. */
export const apiEntries = (project: Project, file: string): readonly Entry[] =>
  fieldEntries(exportsOf(project, file)[0]?.type, 'api ', {
    checker: project.checker,
    depth: JSON_DEPTH + 2,
    literals: true,
  }).map(([owner, name]) => [owner.replace('api .', 'api ').trim(), name]);

/** Returns the object literals in a file that have a top-level property matching `pattern`. */
function objectLiterals(project: Project, file: string, pattern: RegExp): readonly { node: Node; match: string }[] {
  const found: { node: Node; match: string }[] = [];
  const visit = (node: Node): void => {
    for (const property of isObjectLiteralExpression(node) ? node.properties : []) {
      const match = pattern.exec(property.getText())?.[1];
      if (match !== undefined) found.push({ node, match });
    }
    node.forEachChild(visit);
  };
  visit(sourceFileOf(project, file));
  return found;
}

/** The property that names a JSON document's schema. */
export const SCHEMA_PROPERTY = /^\s*schema: '(rolecall\/[\w-]+\/\d+)'/;

/** Lists the fields of the JSON documents that are built in these files. */
export const documentEntries = (project: Project, files: readonly string[]): readonly Entry[] =>
  files
    .flatMap((file) => objectLiterals(project, file, SCHEMA_PROPERTY))
    .flatMap(({ node, match }) => {
      const { checker } = project;
      return fieldEntries(checker.getTypeAtLocation(node), `json ${match}`, {
        checker,
        depth: JSON_DEPTH,
        literals: true,
      });
    })
    .filter(([, name]) => !name.startsWith('schema='));

/** Lists the paths and HTTP methods in the route table, which is the object with the property `enroll`. */
export function routeEntries(project: Project, file: string): readonly Entry[] {
  const { checker } = project;
  return objectLiterals(project, file, /^\s*(enroll): \{/)
    .flatMap(({ node }) => fieldEntries(checker.getTypeAtLocation(node), 'route', { checker, depth: 2 }))
    .filter(([owner]) => /^route\.[\w-]*$/.test(owner))
    .map(([owner, method]) => [owner.replace('.', ' /'), method]);
}
