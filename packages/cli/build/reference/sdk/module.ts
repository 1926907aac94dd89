import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { parse } from '@babel/parser';

type Statement = ReturnType<typeof parse>['program']['body'][number];

/** The Babel statement node with the given `type`. */
export type StatementOf<Type extends Statement['type']> = Extract<Statement, { type: Type }>;

/** The fields that all Babel nodes have. */
export type Node = Pick<Statement, 'start' | 'end' | 'leadingComments'>;

/** A parsed source file. TypeScript 7 has no JavaScript API, so there is only syntax here, and no inferred types. */
export interface Module {
  readonly path: string;
  readonly text: string;
  readonly statements: readonly Statement[];
}

/** A top-level declaration. */
export interface Declaration {
  readonly name: string;
  readonly module: Module;
  /** One node, or one for each signature of an overloaded function. */
  readonly nodes: readonly [Statement, ...Statement[]];
  readonly comment: string | undefined;
}

/** A name that an entry point exports. */
export interface Export {
  readonly name: string;
  /** The module specifier that it is re-exported from. */
  readonly from: string;
  /** Undefined if it comes from a third-party package. */
  readonly declaration: Declaration | undefined;
  readonly comment: string | undefined;
}

function readModule(path: string): Module {
  const text = readFileSync(path, 'utf8');
  return { path, text, statements: parse(text, { sourceType: 'module', plugins: ['typescript'] }).program.body };
}

/** Returns the source text of a node. */
export const textOf = ({ text }: Module, { start, end }: Node): string => text.slice(start ?? 0, end ?? 0);

/** Returns the doc comment above a node, including its delimiters. */
export function commentOf({ leadingComments }: Node): string | undefined {
  const comment = leadingComments?.at(-1);
  return comment?.type === 'CommentBlock' && comment.value.startsWith('*') ? `/*${comment.value}*/` : undefined;
}

const withoutExport = (statement: Statement): Statement =>
  statement.type === 'ExportNamedDeclaration' ? (statement.declaration ?? statement) : statement;

function declaredName(node: Statement): string | undefined {
  const id = node.type === 'VariableDeclaration' ? node.declarations[0]?.id : 'id' in node ? node.id : undefined;
  return id?.type === 'Identifier' ? id.name : undefined;
}

/** Finds a top-level declaration by name, whether or not the module exports it. */
export function findDeclaration(module: Module, name: string): Declaration | undefined {
  const [first, ...rest] = module.statements.filter((statement) => declaredName(withoutExport(statement)) === name);
  if (first === undefined) return undefined;
  // The last declaration of an overloaded function is its implementation, which callers cannot see.
  const overloads = rest.slice(0, -1).map(withoutExport);
  return { name, module, nodes: [withoutExport(first), ...overloads], comment: commentOf(first) };
}

/** Lists the exports of an entry point, which must consist of `export { … } from '…'` statements. */
export function readExports(entryPoint: string): readonly Export[] {
  const entry = readModule(entryPoint);
  return entry.statements.flatMap((statement) => {
    if (statement.type !== 'ExportNamedDeclaration' || !statement.source) {
      throw new Error(`${entryPoint}:${statement.loc?.start.line}: expected \`export { … } from '…'\``);
    }
    const from = statement.source.value;
    const isOurs = /^(\.|@rolecall\/)/.test(from);
    const module = isOurs ? readModule(createRequire(entryPoint).resolve(from)) : undefined;
    return statement.specifiers.map((specifier): Export => {
      const name = textOf(entry, specifier.exported);
      if (module === undefined) return { name, from, declaration: undefined, comment: commentOf(statement) };
      const local = specifier.type === 'ExportSpecifier' ? textOf(entry, specifier.local) : name;
      const declaration = findDeclaration(module, local);
      if (declaration === undefined) throw new Error(`${module.path} does not declare ${local}. Export it directly.`);
      return { name, from, declaration: { ...declaration, name }, comment: declaration.comment };
    });
  });
}
