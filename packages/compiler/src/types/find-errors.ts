import { realpathSync } from 'node:fs';
import type { Finding } from '@rolecall/protocol';
import type { SourceWarning } from '@rolecall/protocol/source-warning';
import { packageFolders } from '../bundle/installation.ts';
import { Compiler } from './compiler.ts';
import { findWarnings } from './find-warnings.ts';
import { type Diagnostic, findingOf, sourceAt } from './finding.ts';
import { Project } from './project.ts';

/** Maximum number of errors reported, and of warnings. */
const MAX_ERRORS = 100;
/** The compiler's diagnostic category for errors. */
const ERROR = 1;

/** The errors and warnings found, and every file that the compiler read. */
export interface Errors {
  readonly findings: readonly Finding[];
  readonly warnings: readonly SourceWarning[];
  readonly files: readonly string[];
}

/**
 * Type-checks a project's modules, except declaration files and our own packages. Those make up most of a site's
 * program and were checked when they were built. A package that contains `site` is checked.
 */
export async function findErrors(config: string, site: string, from: string): Promise<Errors> {
  using compiler = new Compiler(from);
  const project = await Project.open(compiler, config);
  const files = await project.ask<readonly string[]>('getSourceFileNames');
  const ask = async (method: string, file?: string): Promise<readonly Diagnostic[]> =>
    (await project.ask<readonly Diagnostic[] | null>(method, { files: file && [file] })) ?? [];
  const packages = packageFolders();
  const trusted = packages.filter((folder) => !realpathSync(site).startsWith(`${folder}/`));
  const modules = files.filter((file) => !/\.(d\.[cm]?ts|json)$/.test(file)).filter(isOutside(trusted));
  const found = await Promise.all([
    ask('getConfigFileParsingDiagnostics'),
    ask('getProgramDiagnostics'),
    ...modules.flatMap((file) => [ask('getSyntacticDiagnostics', file), ask('getSemanticDiagnostics', file)]),
  ]);
  const errors = found.flat().filter(({ category }) => category === ERROR);
  if (errors.length > 0) return { findings: await explainAll(project, errors, from), warnings: [], files };
  const editable = modules.filter((file) => !file.includes('/node_modules/')).filter(isOutside(packages));
  return { findings: [], warnings: await warningsIn(project, editable, from), files };
}

const isOutside =
  (directories: readonly string[]) =>
  (file: string): boolean =>
    !directories.some((dir) => file.startsWith(`${dir}/`));

async function explainAll(project: Project, errors: readonly Diagnostic[], from: string): Promise<readonly Finding[]> {
  // Imported lazily, because it loads the schema of every kind.
  const { explain } = await import('./explain.ts');
  const findings: Finding[] = [];
  for (const error of errors.slice(0, MAX_ERRORS)) {
    const finding = findingOf(error, from);
    // The compiler may refuse a request about broken code. Its own message is still correct.
    const message = await explain(project, error).catch(() => undefined);
    findings.push({ ...finding, message: message ?? finding.message });
  }
  return findings;
}

/** Returns the warnings about these modules. A failed check is a warning too, because the site itself is valid. */
export async function warningsIn(
  project: Project,
  files: readonly string[],
  from: string,
): Promise<readonly SourceWarning[]> {
  const warnings: SourceWarning[] = [];
  for (const file of files) {
    try {
      for (const { node, ...warning } of await findWarnings(project, file))
        warnings.push({ ...warning, at: sourceAt(file, node.start, from) });
    } catch (error) {
      const message = `cannot check for unused resources and shell lines: ${String(error).split('\n')[0]}`;
      warnings.push({ code: 'check_skipped', message, at: sourceAt(file, 0, from) });
    }
  }
  return warnings.slice(0, MAX_ERRORS);
}
