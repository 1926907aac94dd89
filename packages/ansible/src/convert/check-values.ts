import { join, relative } from 'node:path';
import { isDict, isList } from '../jinja/values.ts';
import { isTemplate } from '../variables.ts';
import type { LoadedProject } from './load-project.ts';
import type { ProjectRoles } from './project-roles.ts';
import type { ReadPlay } from './read-play.ts';
import { tryRead } from './read-yaml.ts';
import type { Finding } from './report.ts';
import { variableFilesIn } from './role-folder.ts';

const NUMERIC_KEY =
  'a dictionary has numbers as keys. They become strings, and come before its other keys in ascending order';
const TEMPLATED_KEY =
  'a dictionary has a key with Jinja. It is evaluated when it becomes a loop item, and stays as written elsewhere';
const LARGE_INTEGER = 'an integer of 2^53 or more becomes a string, and arithmetic on it is not exact';

const isLarge = (value: unknown): boolean =>
  typeof value === 'string' && /^-?[1-9]\d{15,}$/.test(value) && !Number.isSafeInteger(Number(value));

/** Yields the keys and numbers that behave differently than in Ansible, with the list or dictionary that holds them. */
function* differencesIn(value: unknown, isFactName = false): Generator<{ parent: object; key: string; what: string }> {
  if (!isList(value) && !isDict(value)) return;
  for (const [key, item] of Object.entries(value)) {
    if (isDict(value) && /^(0|-?[1-9]\d*)$/.test(key)) yield { parent: value, key, what: NUMERIC_KEY };
    if (isTemplate(key) && !isFactName) yield { parent: value, key, what: TEMPLATED_KEY };
    if (isLarge(item)) yield { parent: value, key, what: LARGE_INTEGER };
    yield* differencesIn(item, key.endsWith('set_fact'));
  }
}

/** Reports the first case of each kind in each file, or of the inventory if no file has one. */
export function checkValues(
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
  return [NUMERIC_KEY, TEMPLATED_KEY, LARGE_INTEGER].flatMap((what) => {
    const firstIn = (value: unknown) => [...differencesIn(value)].find((found) => found.what === what);
    const places = [...files].flatMap(([path, file]) => {
      const found = firstIn(file.value);
      return found === undefined ? [] : [`${relative(folder, path)}:${file.lineOf(found.parent, found.key) ?? 1}`];
    });
    const isInInventory = places.length === 0 && firstIn([project.hosts, project.extra]) !== undefined;
    return (isInInventory ? ['inventory or -e'] : places).map((at) => ({ role: 'site', at, what }));
  });
}
