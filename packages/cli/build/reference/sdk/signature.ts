import {
  commentOf,
  type Declaration,
  findDeclaration,
  type Module,
  type Node,
  type StatementOf,
  textOf,
} from './module.ts';

type Expression = StatementOf<'ExpressionStatement'>['expression'];
type Call = Extract<Expression, { type: 'CallExpression' }>;

interface FunctionNode {
  readonly typeParameters?: Node | null;
  readonly params: readonly Node[];
  readonly returnType?: Node | null;
}

/** A function in an exported object, such as `ask.tcp`. */
export interface Member {
  readonly name: string;
  readonly signature: string;
  readonly comment: string | undefined;
}

/** How a declaration is presented. */
export interface Signature {
  readonly kind: 'function' | 'const' | 'namespace' | 'class' | 'interface' | 'type';
  /** The declaration without its implementation. Empty for a namespace. */
  readonly code: string;
  readonly members?: readonly Member[];
}

const MAX_LINE_LENGTH = 120;
const DEPRECATED_FIELD = /^ *\/\*\* @deprecated .*\n.*;\n/gm;

/** Types that only the compiler can infer, for declarations whose source would not help the reader. */
const INFERRED: Readonly<Record<string, Signature>> = {
  bytes: { kind: 'const', code: 'const bytes: z.ZodType<number, Size>' },
  duration: { kind: 'const', code: 'const duration: z.ZodType<number, Duration>' },
  secretParam: { kind: 'function', code: 'function secretParam(): z.ZodType<Secret>' },
};

function functionSignature(module: Module, prefix: string, node: FunctionNode): string {
  const optionalText = (part: Node | null | undefined): string => (part ? textOf(module, part) : '');
  const params = node.params.map((param) => textOf(module, param));
  const withParams = (list: string): string =>
    `${prefix}${optionalText(node.typeParameters)}(${list})${optionalText(node.returnType)}`;
  const oneLine = withParams(params.join(', '));
  const fits = oneLine.length <= MAX_LINE_LENGTH;
  return fits ? oneLine : withParams(`\n${params.map((param) => `  ${param},\n`).join('')}`);
}

/** Returns the value of a `const`, without `as const`. */
export function initializerOf(node: Declaration['nodes'][number]): Expression | undefined {
  const init = node.type === 'VariableDeclaration' ? node.declarations[0]?.init : undefined;
  return init?.type === 'TSAsExpression' ? init.expression : (init ?? undefined);
}

/** Returns the signature of a function that is created by calling a factory in the same module. */
function factorySignature(module: Module, name: string, call: Call): string | undefined {
  const factory = findDeclaration(module, textOf(module, call.callee))?.nodes[0];
  if (factory?.type !== 'FunctionDeclaration') return undefined;
  if (!factory.returnType) {
    const created = factory.body.body.map(initializerOf).find((value) => value?.type === 'ArrowFunctionExpression');
    return created && functionSignature(module, name, created);
  }
  const parameters = factory.typeParameters?.type === 'TSTypeParameterDeclaration' ? factory.typeParameters.params : [];
  const typeArguments = call.typeArguments?.params.map((type) => textOf(module, type)) ?? [];
  const substitute = (word: string): string =>
    typeArguments[parameters.findIndex((parameter) => parameter.name.name === word)] ?? word;
  return name + textOf(module, factory.returnType).replace(/\w+/g, substitute);
}

function membersOf({ module, name }: Declaration, object: Extract<Expression, { type: 'ObjectExpression' }>): Member[] {
  return object.properties.map((property) => {
    if (property.type === 'SpreadElement') throw new Error(`${module.path}: cannot document the spread in ${name}`);
    const memberName = `${name}.${textOf(module, property.key)}`;
    const value = property.type === 'ObjectMethod' ? property : property.value;
    const signature =
      value.type === 'ObjectMethod' || value.type === 'ArrowFunctionExpression'
        ? functionSignature(module, memberName, value)
        : value.type === 'CallExpression' && factorySignature(module, memberName, value);
    if (!signature) throw new Error(`${module.path}: cannot derive the signature of ${memberName}`);
    return { name: memberName, signature, comment: commentOf(property) };
  });
}

function classSignature({ module, name }: Declaration, node: StatementOf<'ClassDeclaration'>): string {
  const lines = node.body.body.flatMap((member) => {
    if ((member.type !== 'ClassProperty' && member.type !== 'ClassMethod') || member.computed) return [];
    const key = textOf(module, member.key);
    const code =
      member.type === 'ClassProperty'
        ? textOf(module, member)
        : `${functionSignature(module, member.kind === 'get' ? `get ${key}` : key, member).replaceAll('\n', '\n  ')};`;
    return [commentOf(member) ?? [], code].flat();
  });
  const heritage = node.superClass ? ` extends ${textOf(module, node.superClass)}` : '';
  return `class ${name}${heritage} {\n${lines.map((line) => `  ${line}\n`).join('')}}`;
}

function constSignature(declaration: Declaration, node: StatementOf<'VariableDeclaration'>): Signature {
  const { module, name } = declaration;
  const value = initializerOf(node);
  if (value?.type === 'ArrowFunctionExpression')
    return { kind: 'function', code: functionSignature(module, `function ${name}`, value) };
  if (value?.type === 'ObjectExpression' && value.properties.some(commentOf))
    return { kind: 'namespace', code: '', members: membersOf(declaration, value) };
  const id = node.declarations[0]?.id;
  const isAnnotated = id?.type === 'Identifier' && id.typeAnnotation;
  return { kind: 'const', code: isAnnotated ? `const ${textOf(module, id)}` : textOf(module, node) };
}

/** Derives a declaration's signature from its syntax. Interfaces and types keep the comments on their fields. */
export function signatureOf(declaration: Declaration): Signature {
  const { module, name, nodes } = declaration;
  const [node] = nodes;
  const inferred = INFERRED[name];
  if (inferred !== undefined) return inferred;
  switch (node.type) {
    case 'TSInterfaceDeclaration':
      return { kind: 'interface', code: textOf(module, node).replace(DEPRECATED_FIELD, '') };
    case 'TSTypeAliasDeclaration':
      return { kind: 'type', code: textOf(module, node) };
    case 'ClassDeclaration':
      return { kind: 'class', code: classSignature(declaration, node) };
    case 'VariableDeclaration':
      return constSignature(declaration, node);
    case 'FunctionDeclaration':
    case 'TSDeclareFunction': {
      const overloads = nodes.filter((overload) => 'params' in overload);
      const lines = overloads.map((overload) => functionSignature(module, `function ${name}`, overload));
      return { kind: 'function', code: lines.join('\n') };
    }
    default:
      throw new Error(`${module.path}: cannot document ${name}, which is a ${node.type}`);
  }
}
