import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from '@babel/parser';
import { ApiError, api } from '@rolecall/protocol';
import { z } from 'zod';

const PROTOCOL = join(import.meta.dirname, '../../../protocol/src');

/** Path of the generated module. */
export const API_COMMENTS = join(import.meta.dirname, '../../../controller/src/server/openapi/generated/comments.ts');

type Statement = ReturnType<typeof parse>['program']['body'][number];
type Expression = Extract<Statement, { type: 'ExpressionStatement' }>['expression'];
type Node = Extract<Expression, { type: 'CallExpression' }>['arguments'][number];
type Property = Extract<Expression, { type: 'ObjectExpression' }>['properties'][number];
type Comment = readonly [path: string, text: string];

/**
 * Generates the module that gives the OpenAPI document the names and doc comments of the API's schemas. Calling
 * `describe()` on the schemas instead would add the text to every bundle that contains them.
 */
export async function apiComments(): Promise<string> {
  const unnamed = schemasInApi();
  const modules = new Map<string, string>();
  const comments: Comment[] = [];
  for (const file of globSync('**/*.ts', { cwd: PROTOCOL, exclude: ['**/*.test.ts'] }).sort()) {
    const source = readFileSync(join(PROTOCOL, file), 'utf8');
    if (!source.includes("from 'zod'")) continue;
    const exported: Record<string, unknown> = await import(join(PROTOCOL, file));
    for (const { name, statement, value } of exportsOf(source)) {
      if (name.endsWith('Routes')) comments.push(...methodComments(value));
      if (!/^[A-Z]/.test(name) || !unnamed.delete(exported[name])) continue;
      if (modules.has(name)) throw new Error(`two schemas of the API are named ${name}: rename the one in ${file}`);
      modules.set(name, `@rolecall/protocol/${file.slice(0, -'.ts'.length)}`);
      comments.push(...commentOn(statement, name), ...fieldComments(value, name));
    }
  }
  return `// Generated from packages/protocol by \`npm run generate\`.
import type { z } from 'zod';
${[...modules].map(([name, module]) => `import { ${name} } from '${module}';\n`).join('')}
export const SCHEMAS: Readonly<Record<string, z.ZodType>> = {
${[...modules.keys()].map((name) => `  ${name},\n`).join('')}};

export const COMMENTS: Readonly<Record<string, string>> = ${JSON.stringify(Object.fromEntries(comments), null, 2)};
`;
}

function schemasInApi(): Set<unknown> {
  const found = new Set<unknown>();
  const roots = Object.values(api).flatMap(({ input, output }): z.ZodType[] => [input, output]);
  z.toJSONSchema(z.union([ApiError, ...roots]), {
    io: 'input',
    override: ({ zodSchema }) => void found.add(zodSchema),
  });
  return found;
}

function* exportsOf(source: string): Generator<{ name: string; statement: Statement; value: Node }> {
  for (const statement of parse(source, { sourceType: 'module', plugins: ['typescript'] }).program.body) {
    if (statement.type !== 'ExportNamedDeclaration' || statement.declaration?.type !== 'VariableDeclaration') continue;
    for (const { id, init } of statement.declaration.declarations)
      if (id.type === 'Identifier' && init)
        yield { name: id.name, statement, value: init.type === 'TSAsExpression' ? init.expression : init };
  }
}

function* propertiesOf(node: Node | null | undefined): Generator<{ name: string; property: Property; value: Node }> {
  for (const property of node?.type === 'ObjectExpression' ? node.properties : []) {
    if (property.type !== 'ObjectProperty') continue;
    const [key, value] = [property.key, property.value as Node];
    if (key.type === 'Identifier') yield { name: key.name, property, value };
    if (key.type === 'StringLiteral') yield { name: key.value, property, value };
  }
}

function commentOn(node: Pick<Node, 'leadingComments'> | undefined, path: string): readonly Comment[] {
  const text = node?.leadingComments?.findLast(({ value }) => value.startsWith('*'))?.value;
  return text === undefined ? [] : [[path, text.replace(/(^|\n)\s*\* ?/g, ' ').trim()]];
}

function* methodComments(routes: Node): Generator<Comment> {
  for (const { name, property, value } of propertiesOf(routes)) {
    yield* commentOn(property, name);
    const [, input, output] = value.type === 'CallExpression' ? value.arguments : [];
    for (const [side, schema] of Object.entries({ input, output }))
      yield* [...commentOn(schema, `${name}/${side}`), ...fieldComments(schema, `${name}/${side}`)];
  }
}

/** A path consists of property names and, for the members of a discriminated union, their tags. */
function* fieldComments(node: Node | null | undefined, path: string): Generator<Comment> {
  for (const { name, property, value } of propertiesOf(node))
    yield* [...commentOn(property, `${path}/${name}`), ...fieldComments(value, `${path}/${name}`)];
  if (node?.type !== 'CallExpression') return;
  if (node.callee.type === 'MemberExpression' && node.callee.object.type !== 'Super')
    yield* fieldComments(node.callee.object, path);
  for (const argument of node.arguments) yield* fieldComments(argument, path);
  const [discriminator, members] = node.arguments;
  if (discriminator?.type !== 'StringLiteral' || members?.type !== 'ArrayExpression') return;
  for (const member of members.elements) {
    const literal = [...propertiesOf(firstArgument(member))].find(({ name }) => name === discriminator.value);
    const tag = firstArgument(literal?.value);
    if (member && tag?.type === 'StringLiteral')
      yield* [...commentOn(member, `${path}/${tag.value}`), ...fieldComments(member, `${path}/${tag.value}`)];
  }
}

const firstArgument = (node: Node | null | undefined): Node | undefined =>
  node?.type === 'CallExpression' ? node.arguments[0] : undefined;
