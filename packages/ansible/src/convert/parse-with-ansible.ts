import { join } from 'node:path';
import { ansiblePython } from '../ansible-python.ts';
import { type Dict, isDict, isList } from '../jinja/values.ts';
import { revive } from './load-project.ts';
import { runScript } from './own-modules.ts';
import { useParsedAction } from './read-task.ts';
import type { YamlFile } from './read-yaml.ts';

const READ = join(import.meta.dirname, 'read-tasks.py');

/** A place where Ansible's YAML parser and ours disagree. */
export interface Disagreement {
  readonly path: string;
  readonly line: number;
  readonly what: string;
}

const isSameShape = (ours: unknown, theirs: unknown): boolean =>
  (isList(ours) && isList(theirs)) || (isDict(ours) && isDict(theirs));

/** Overwrites our values with Ansible's. Returns the line of the first key that only one side has. */
function adopt(
  ours: Record<string, unknown>,
  { $action: action, ...theirs }: Dict,
  file: YamlFile,
  line: number,
): number | undefined {
  if (isDict(action)) useParsedAction(ours, String(action.module), action.args as Dict);
  const lines = [...new Set([...Object.keys(ours), ...Object.keys(theirs)])].map((key) => {
    const at = file.lineOf(ours, key) ?? line;
    if (!(key in ours && key in theirs)) return at;
    if (isSameShape(ours[key], theirs[key])) return adopt(ours[key] as Dict, theirs[key] as Dict, file, at);
    ours[key] = theirs[key];
    return undefined;
  });
  return lines.find((found) => found !== undefined);
}

/**
 * Has Ansible parse the files, and replaces our values, modules and arguments with its own. Our parser only remains for
 * the line numbers, so the places where the two trees do not line up are returned.
 * @param files by absolute path
 */
export function parseWithAnsible(
  files: readonly (readonly [string, YamlFile])[],
  project: string,
): readonly Disagreement[] {
  const paths = [...new Set(files.map(([path]) => path))];
  const output = runScript<readonly Dict[]>(ansiblePython() ?? 'python3', READ, paths, project);
  const parsed: readonly Dict[] = JSON.parse(JSON.stringify(output), revive);
  const found = files.flatMap(([path, file]) => {
    const { value, error } = parsed[paths.indexOf(path)] ?? {};
    if (error !== undefined) return [{ path, line: 1, what: `Ansible cannot read it: ${error}` }];
    const isEmpty = file.value === null && value === null;
    const line = isSameShape(file.value, value)
      ? adopt(file.value as Dict, value as Dict, file, 1)
      : isEmpty
        ? undefined
        : 1;
    return line === undefined ? [] : [{ path, line, what: 'Ansible reads another key here: quote it' }];
  });
  return [...new Map(found.map((difference) => [difference.path, difference])).values()];
}
