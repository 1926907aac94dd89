import { parseDiagnostic } from '@rolecall/protocol/diagnostic';
import { ARGV_OPTIONS, shellLineWarning } from '@rolecall/protocol/shell-line';
import type { Project } from './project.ts';
import { closest, is, nameOf, type SyntaxNode, stringOf } from './syntax.ts';
import { findUnusedResources } from './unused-resources.ts';

export interface NodeWarning {
  readonly code: 'unused_resource' | 'shell_line';
  readonly message: string;
  readonly hint?: string;
  readonly node: SyntaxNode;
}

const ARGV_FUNCTIONS = /\b((act|ask)\.command|afterRemoval)$/;
const ARGV_PROPERTIES = new Set([...Object.values(ARGV_OPTIONS).flat(), 'onlyIf', 'printedBy']);
/** The commands in a role's `data` and `backup`. Elsewhere, these names mean other things. */
const DATA_COMMANDS =
  /^(hasData|identify|position|count|isMember|rejoin|list|delete|dump|load|before|after|when|expire)$/;

/** Whether an expression stands where a program and its arguments are expected. */
export async function isArgv(project: Project, node: SyntaxNode): Promise<boolean> {
  const { parent } = node;
  const name = nameOf(parent);
  if (parent && is(parent, 'ConditionalExpression')) return isArgv(project, parent);
  if (is(parent, 'CallExpression')) return ARGV_FUNCTIONS.test(name);
  // The app role's `build` is a list of commands.
  const isBuildStep = is(parent, 'ArrayLiteralExpression') && nameOf(parent?.parent) === 'build';
  if (!isBuildStep && !is(parent, 'PropertyAssignment')) return false;
  if (DATA_COMMANDS.test(name))
    return /DataSet|BackupSource|LocalCopies/.test(await project.expectedType(parent?.parent));
  if (name === 'command' && nameOf(closest(node, 'CallExpression')) === 'container') return false;
  return (isBuildStep || ARGV_PROPERTIES.has(name)) && /string>?\[\]/.test(await project.expectedType(node));
}

function describeCall(call: SyntaxNode): string {
  return /^.{0,60}$/.test(call.text) ? call.text : `${/[\w$.]{0,60}$/.exec(nameOf(call))?.[0]}(…)`;
}

/** Finds code in a module that compiles, but does not do what its author expects. */
export async function findWarnings(project: Project, file: string): Promise<readonly NodeWarning[]> {
  const nodes = await project.nodesOf(file);
  const warnings = (await findUnusedResources(project, nodes)).map(
    (node): NodeWarning => ({
      code: 'unused_resource',
      message: `${describeCall(node)} has no effect, because it is never returned`,
      node,
    }),
  );
  for (const node of nodes.filter((candidate) => is(candidate, 'ArrayLiteralExpression'))) {
    const text = shellLineWarning(node.children.map((item) => stringOf(item) ?? '…'));
    if (text !== undefined && (await isArgv(project, node)))
      warnings.push({ ...parseDiagnostic(text), code: 'shell_line', node });
  }
  return warnings;
}
