import { join, relative } from 'node:path';
import { isDict, isList } from '../jinja/values.ts';
import type { LoadedProject } from './load-project.ts';
import type { ProjectRoles } from './project-roles.ts';
import type { ReadPlay } from './read-play.ts';
import { readProjectFile, readYaml, UnreadableFile, type YamlFile } from './read-yaml.ts';
import type { Finding } from './report.ts';
import { variableFilesIn } from './role-folder.ts';

const NUMERIC_KEY =
  'a dictionary has numbers as keys. They become strings, and come before its other keys in ascending order';
const LARGE_INTEGER = 'an integer of 2^53 or more becomes a string, and arithmetic on it is not exact';

const isLarge = (value: unknown): boolean =>
  typeof value === 'string' && /^-?[1-9]\d{15,}$/.test(value) && !Number.isSafeInteger(Number(value));

/** Yields the numbers that JavaScript cannot represent as Python does, with the list or dictionary that holds them. */
function* numbersIn(value: unknown): Generator<{ parent: object; key: string; what: string }> {
  if (!isList(value) && !isDict(value)) return;
  for (const [key, item] of Object.entries(value)) {
    if (isDict(value) && /^(0|-?[1-9]\d*)$/.test(key)) yield { parent: value, key, what: NUMERIC_KEY };
    if (isLarge(item)) yield { parent: value, key, what: LARGE_INTEGER };
    yield* numbersIn(item);
  }
}

/** Returns nothing for a file that only Ansible can parse, such as an INI inventory. */
function tryRead(path: string): readonly (readonly [string, YamlFile])[] {
  try {
    return [[path, readYaml(readProjectFile(path), path)]];
  } catch (error) {
    if (error instanceof UnreadableFile) return [];
    throw error;
  }
}

/** Reports the first numeric key and the first large integer of each file, or of the inventory if no file has one. */
export function checkNumbers(
  project: LoadedProject,
  plays: readonly ReadPlay[],
  roles: ProjectRoles,
  folder: string,
): readonly Finding[] {
  const files = new Map([
    ...project.files.flatMap(tryRead),
    ...plays.flatMap(({ tasks }) =>
      [...tasks].flatMap(([path, file]) => (/^#/.test(path) ? [] : [[join(folder, path), file] as const])),
    ),
    ...roles.all.flatMap(({ folder: role }) =>
      [...role.tasks, ...variableFilesIn(role.folder)].map(([path, file]) => [join(role.folder, path), file] as const),
    ),
  ]);
  return [NUMERIC_KEY, LARGE_INTEGER].flatMap((what) => {
    const firstIn = (value: unknown) => [...numbersIn(value)].find((found) => found.what === what);
    const places = [...files].flatMap(([path, file]) => {
      const found = firstIn(file.value);
      return found === undefined ? [] : [`${relative(folder, path)}:${file.lineOf(found.parent, found.key) ?? 1}`];
    });
    const isInInventory = places.length === 0 && firstIn([project.hosts, project.extra]) !== undefined;
    return (isInInventory ? ['inventory or -e'] : places).map((at) => ({ role: 'site', at, what }));
  });
}
