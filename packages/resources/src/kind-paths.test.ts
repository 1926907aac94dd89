import { inputSchema } from './contract/json-schema.ts';
import { pathsOf, type WithPaths } from './kind-paths.ts';
import { kinds } from './kinds.ts';
import { deletionsOf, findConflicts, IN_USE, usesOf } from './path-conflicts.ts';
import { PATH_USERS } from './testing/path-users.ts';

/** Path parameters that protect nothing, with the reason. */
const NOT_USED: Readonly<Record<string, string>> = {
  'assert.path': 'it is only tested',
  'command.creates': 'it is only tested',
  'command.directory': 'a command that has run no longer needs it',
  'exclusive.path': 'it keeps nothing there',
  'logRotate.paths': 'missing logs are skipped',
  'reboot.path': 'it is only tested',
  'selinuxFileContext.path': 'the rule also applies to a path that is created later',
  'wait.path': 'it is only tested',
};

interface Schema {
  readonly pattern?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly items?: Schema;
  readonly anyOf?: readonly Schema[];
  readonly allOf?: readonly Schema[];
}

const PATH_NAME = /(^p|P)aths?$|(^f|F)iles?$|(^d|D)ir(ectory|ectories)?$/;

/** Finds the parameters that must start with a slash, or that are named like a path. */
function pathParameters(schema: Schema, name: string): readonly string[] {
  const { pattern = '', properties = {}, items = [], anyOf = [], allOf = [] } = schema;
  return [
    ...(/^\^\\?\//.test(pattern) || (name.includes('.') && PATH_NAME.test(name.replace(/.*\./, ''))) ? [name] : []),
    ...[items, anyOf, allOf].flat().flatMap((inner) => pathParameters(inner, name)),
    ...Object.entries(properties).flatMap(([key, inner]) => pathParameters(inner, `${name}.${key}`)),
  ];
}

const parameters = new Set(
  Object.values(kinds).flatMap(({ kind, params }) => pathParameters(inputSchema(params) as Schema, kind)),
);
const resource = (kind: string, key: string, params = {}) =>
  ({ kind, key, params: { path: key, name: key, ...params } }) as unknown as WithPaths;

test('every path parameter is declared in kind-paths.ts, and has an example in path-users.ts', () => {
  const isDeclared = (parameter: string): boolean => {
    const [kind, ...names] = parameter.split('.');
    return PATH_USERS.some(({ resource, path }) => {
      const value = names.reduce<unknown>((inner, name) => Object(inner)[name], resource.params);
      return resource.kind === kind && `${value}`.includes(path) && pathsOf(resource, IN_USE).includes(path);
    });
  };
  const undeclared = [...parameters].filter((parameter) => !isDeclared(parameter));
  expect(undeclared.sort()).toEqual(['absent.path', ...Object.keys(NOT_USED)]);
});

test('every kind with a path has an example in path-users.ts', () => {
  const withPaths = Object.keys(kinds).filter(
    (kind) => pathsOf(resource(kind, '/x', { domain: 'x' }), IN_USE).length > 0,
  );
  expect(withPaths.filter((kind) => !PATH_USERS.some((user) => user.resource.kind === kind))).toEqual([]);
});

test.each([
  ['volumes: [/cache, "named:/data", { type: volume, source: named }]'],
  ['volumes: ["$UNSET/data:/data"]'],
  ['env_file: [{ path: /etc/optional, required: false }]'],
  ['volumes: *missing'],
])('a Compose service with %s uses only its directory', (text) => {
  const project = resource('compose', 'shop', { directory: '/opt/shop', content: `services:\n  db:\n    ${text}` });
  expect(pathsOf(project, IN_USE)).toEqual(['/opt/shop']);
});

test.each([
  ['directory /srv/x', 'git /srv/x', {}, true],
  ['directory /srv/x', 'mount /srv/x', {}, true],
  ['git /srv/x', 'directory /srv/x/uploads', {}, true],
  ['pythonEnv /srv/x', 'file /srv/x/pip.conf', {}, true],
  ['artifact /srv/x', 'directory /srv/x/current/uploads', {}, true],
  ['artifact /srv/x', 'directory /srv/x/1.0/uploads', {}, true],
  ['link /srv/x', 'directory /srv/x', {}, true],
  ['link /srv/x', 'file /srv/x/a', {}, true],
  ['cron shop', 'file /etc/cron.d/shop', {}, true],
  ['artifact /srv/x', 'directory /srv/x/shared', {}, false],
  ['artifact /srv/x', 'link /srv/x/current', {}, false],
  ['git /srv/x', 'directory /srv/x', {}, false],
  ['directory /srv/x', 'file /srv/xy', {}, false],
  ['directory /srv/x', 'directory /srv', {}, false],
  ['directory /srv/x', 'container exporter', { volumes: ['/:/host:ro'] }, false],
  ['directory /srv/x', 'absent /srv/x/a', {}, false],
  ['directory /srv/x', 'selinuxFileContext /srv/x/data(/.*)?', {}, false],
  ['mount /srv/x', 'file /srv/x/a', {}, false],
  ['hostsEntry shop', 'file /etc/hosts', {}, false],
  // Only its own lines are removed.
  ['file /etc/hosts', 'hostsEntry shop', {}, false],
])('removing %s deletes a path of %s %j: %s', (removed, declared, params, expected) => {
  const parse = (text: string, more: object) => resource(...(text.split(' ') as [string, string]), more);
  const conflicts = findConflicts(
    deletionsOf(parse(removed, { version: '1.0' }), 'removal'),
    usesOf(parse(declared, params)),
  );
  expect(conflicts.length > 0).toBe(expected);
});
