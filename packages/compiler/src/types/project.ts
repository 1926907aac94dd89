import { readFileSync } from 'node:fs';
import type { Compiler } from './compiler.ts';
import { decodeSyntax, type SyntaxNode } from './syntax.ts';

interface Snapshot {
  readonly snapshot: number;
  readonly projects: readonly { readonly handle: number }[];
}

type Type = { readonly id: number } | null;

export interface Property {
  readonly name: string;
  readonly isRequired: boolean;
}

/** TypeScript's `SymbolFlags.Optional`. */
const OPTIONAL = 1 << 24;

/** Reads a module. The compiler's offsets do not count a byte order mark. */
export const readSource = (file: string): string => readFileSync(file, 'utf8').replace(/^\uFEFF/, '');

/** The syntax and types of a project that is open in the compiler. */
export class Project {
  readonly #compiler: Compiler;
  readonly #scope: object;
  readonly #syntax = new Map<string, Promise<readonly SyntaxNode[]>>();

  constructor(compiler: Compiler, { snapshot, projects }: Snapshot) {
    this.#compiler = compiler;
    this.#scope = { snapshot, project: projects[0]?.handle };
  }

  static async open(compiler: Compiler, config: string): Promise<Project> {
    return new Project(compiler, await compiler.ask<Snapshot>('createSnapshot', { openProjects: [config] }));
  }

  ask<Result>(method: string, params: object = {}): Promise<Result> {
    return this.#compiler.ask(method, { ...this.#scope, ...params });
  }

  nodesOf(file: string): Promise<readonly SyntaxNode[]> {
    const nodes =
      this.#syntax.get(file) ??
      this.ask<{ readonly data: string } | null>('getSourceFile', { file }).then((found) =>
        found ? decodeSyntax(Buffer.from(found.data, 'base64'), readSource(file)) : [],
      );
    this.#syntax.set(file, nodes);
    return nodes;
  }

  /** Returns the type of an expression, as the compiler prints it. */
  async typeOf(node: SyntaxNode | undefined): Promise<string> {
    return this.#print(node ? await this.ask<Type>('getTypeAtLocation', { location: node.id }) : null);
  }

  /** Returns the type that is expected in an expression's place, or an empty string. */
  async expectedType(node: SyntaxNode | undefined): Promise<string> {
    return this.#print(await this.#expected(node));
  }

  async expectedProperties(node: SyntaxNode | undefined): Promise<readonly Property[]> {
    const type = await this.#expected(node);
    const symbols =
      type && (await this.ask<{ name: string; flags: number }[] | null>('getPropertiesOfType', { type: type.id }));
    return (symbols ?? []).map(({ name, flags }) => ({ name, isRequired: (flags & OPTIONAL) === 0 }));
  }

  async #expected(node: SyntaxNode | undefined): Promise<Type> {
    const type = node ? await this.ask<Type>('getContextualType', { location: node.id }) : null;
    return type && this.ask<Type>('getNonNullableType', { objectId: type.id });
  }

  async #print(type: Type): Promise<string> {
    return type ? this.ask<string>('typeToString', { type: type.id }) : '';
  }
}
