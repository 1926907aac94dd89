/** The values of TypeScript's `SyntaxKind` that we use. Its JavaScript client is not part of a release. */
export const SYNTAX = {
  StringLiteral: 10,
  NoSubstitutionTemplateLiteral: 14,
  Identifier: 79,
  MethodDeclaration: 175,
  ArrayLiteralExpression: 210,
  ObjectLiteralExpression: 211,
  CallExpression: 214,
  ArrowFunction: 220,
  BinaryExpression: 227,
  ConditionalExpression: 228,
  TemplateExpression: 229,
  ExpressionStatement: 245,
  VariableDeclaration: 261,
  FunctionDeclaration: 263,
  PropertyAssignment: 303,
  ShorthandPropertyAssignment: 304,
  JSDoc: 315,
} as const;

export interface SyntaxNode {
  /** Identifies the node in requests to the compiler. */
  readonly id: string;
  readonly kind: number;
  /** Offset of its first token, in UTF-16 code units. */
  readonly start: number;
  readonly text: string;
  readonly parent: SyntaxNode | undefined;
  /** In source order. A call has its callee, then its arguments. */
  readonly children: SyntaxNode[];
}

// The layout is defined in typescript/dist/api/node/protocol.js.
const HEADER_OFFSET_NODES = 40;
const HEADER_OFFSET_SOURCE_FILE_ID = 44;
const NODE_BYTES = 28;
const FIELD = { kind: 0, pos: 4, end: 8, parent: 16 } as const;
const NODE_LIST = 0xffffffff;
const TRIVIA = /(?:\s+|\/\/.*|\/\*[\s\S]*?\*\/)*/y;

/** Decodes the compiler's response to `getSourceFile`. Parents come before their children. */
export function decodeSyntax(encoded: Buffer, source: string): readonly SyntaxNode[] {
  const table = encoded.subarray(encoded.readUInt32LE(HEADER_OFFSET_NODES));
  const file = encoded.readBigUInt64LE(HEADER_OFFSET_SOURCE_FILE_ID);
  const byIndex: (SyntaxNode | undefined)[] = [undefined];
  const nodes: SyntaxNode[] = [];
  for (let index = 1; index < table.length / NODE_BYTES; index++) {
    const read = (field: number): number => table.readUInt32LE(index * NODE_BYTES + field);
    const [kind, parent] = [read(FIELD.kind), byIndex[read(FIELD.parent)]];
    if (kind === NODE_LIST) {
      byIndex.push(parent);
      continue;
    }
    TRIVIA.lastIndex = read(FIELD.pos);
    const start = read(FIELD.pos) + (TRIVIA.exec(source)?.[0].length ?? 0);
    const text = source.slice(start, read(FIELD.end));
    const node = { id: `${index}.#${file}`, kind, start, text, parent, children: [] };
    if (kind !== SYNTAX.JSDoc) parent?.children.push(node);
    byIndex.push(node);
    nodes.push(node);
  }
  return nodes;
}

export const is = (node: SyntaxNode | undefined, ...kinds: readonly (keyof typeof SYNTAX)[]): boolean =>
  kinds.some((kind) => node?.kind === SYNTAX[kind]);

/** Returns the node itself or its nearest ancestor that is of one of these kinds. */
export const closest = (
  node: SyntaxNode | undefined,
  ...kinds: readonly (keyof typeof SYNTAX)[]
): SyntaxNode | undefined => (node === undefined || is(node, ...kinds) ? node : closest(node.parent, ...kinds));

/** Returns the name of a property or variable, or the callee of a call. */
export const nameOf = (node: SyntaxNode | undefined): string =>
  stringOf(node?.children[0]) ?? node?.children[0]?.text ?? '';

/** Returns the content of a string literal, with `…` for each substitution. */
export function stringOf(node: SyntaxNode | undefined): string | undefined {
  if (is(node, 'StringLiteral', 'NoSubstitutionTemplateLiteral'))
    return node?.text.slice(1, -1).replace(/\\([\\'"`n])/g, (_, char: string) => (char === 'n' ? '\n' : char));
  if (!is(node, 'TemplateExpression')) return undefined;
  return node?.children.map((part) => (part.children.at(-1) ?? part).text.replace(/^.|(\$\{|`)$/g, '')).join('…');
}
