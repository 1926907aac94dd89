// This reads the source, because in an evaluation a forgotten resource looks the same as a conditional one.
import type { Project } from './project.ts';
import { is, nameOf, type SyntaxNode } from './syntax.ts';

const RESOURCES = /^(readonly )?[([]*Declared</;
/** Other methods are called for their effects. Skipping them saves asking for the type of every `role.on(…)`. */
const MAY_CREATE = /^(act\.)?[\w$]+$|\.(map|flatMap|concat|resources|act)$/;

/** Returns the calls whose results are lost if the value of `node` is. */
function callsIn(node: SyntaxNode | undefined): readonly SyntaxNode[] {
  if (node === undefined) return [];
  const [, second, third] = node.children;
  if (is(node, 'ArrayLiteralExpression')) return node.children.flatMap(callsIn);
  if (is(node, 'ConditionalExpression')) return node.children.slice(1).flatMap(callsIn);
  if (is(node, 'BinaryExpression')) return /^(&&|\|\||\?\?)$/.test(second?.text ?? '') ? callsIn(third) : [];
  if (!is(node, 'CallExpression')) return [];
  if (nameOf(node).endsWith('.forEach') && is(second, 'ArrowFunction')) return callsIn(second?.children.at(-1));
  return MAY_CREATE.test(nameOf(node)) ? [node] : [];
}

type Identifiers = ReadonlyMap<string, readonly SyntaxNode[]>;

/** Returns the values that go into a variable which is never read. */
function unreadValues(variable: SyntaxNode, identifiers: Identifiers): readonly (SyntaxNode | undefined)[] {
  const [name] = variable.children;
  const statement = variable.parent?.parent;
  const scope = statement?.parent;
  if (!name || !scope || !is(name, 'Identifier') || !/^(const|let)\b/.test(statement?.text ?? '')) return [];
  const uses = (identifiers.get(name.text) ?? []).filter(
    (use) => use !== name && use.start >= scope.start && use.start < scope.start + scope.text.length,
  );
  if (uses.some(({ parent }) => parent?.text !== `${name.text}.push`)) return [];
  return [variable.children.at(-1), ...uses.flatMap(({ parent }) => parent?.parent?.children.slice(1))];
}

/** A helper such as `add(pkg('git'))` may store the resource that it returns. */
async function mayStore(project: Project, call: SyntaxNode, identifiers: Identifiers): Promise<boolean> {
  const declarations = (identifiers.get(nameOf(call)) ?? [])
    .map(({ parent }) => parent)
    .filter((parent) => is(parent, 'VariableDeclaration', 'FunctionDeclaration'));
  if ([call, ...declarations].some((node) => /\.(push|unshift|add|set)\(/.test(node?.text ?? ''))) return true;
  if (/^parallel$|\.concat$/.test(nameOf(call))) return false;
  const types = await Promise.all(call.children.slice(1).map((argument) => project.typeOf(argument)));
  return types.some((type) => RESOURCES.test(type));
}

/** Finds the calls in a module that create resources which nothing can return. */
export async function findUnusedResources(project: Project, nodes: readonly SyntaxNode[]): Promise<SyntaxNode[]> {
  const identifiers = Map.groupBy(
    nodes.filter((node) => is(node, 'Identifier')),
    ({ text }) => text,
  );
  const discarded = nodes.flatMap((node) => {
    if (is(node, 'VariableDeclaration')) return unreadValues(node, identifiers);
    return is(node, 'ExpressionStatement') ? node.children : [];
  });
  const found: SyntaxNode[] = [];
  for (const call of discarded.flatMap(callsIn))
    if (RESOURCES.test(await project.typeOf(call)) && !(await mayStore(project, call, identifiers))) found.push(call);
  return found;
}
