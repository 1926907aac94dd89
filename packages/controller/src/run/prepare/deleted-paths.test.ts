import { deletedTrees, isDeletedWith } from './deleted-paths.ts';

const resource = (text: string, params = {}) => {
  const [kind, key] = text.split(' ');
  return { kind, key, params } as never;
};

test.each([
  ['directory /srv/x', 'file /srv/x/a', {}, true],
  ['directory /srv/x', 'git /srv/x', {}, true],
  ['directory /srv/x', 'mount /srv/x', {}, true],
  ['directory /srv/x', 'compose shop', { directory: '/srv/x/shop' }, true],
  ['directory /srv/x', 'user shop', { home: '/srv/x' }, true],
  ['git /srv/x', 'directory /srv/x/uploads', {}, true],
  ['pythonEnv /srv/x', 'file /srv/x/pip.conf', {}, true],
  ['artifact /srv/x', 'directory /srv/x/current/uploads', {}, true],
  ['artifact /srv/x', 'directory /srv/x/1.0/uploads', {}, true],
  ['artifact /srv/x', 'directory /srv/x/shared', {}, false],
  ['artifact /srv/x', 'link /srv/x/current', {}, false],
  ['git /srv/x', 'directory /srv/x', {}, false],
  ['directory /srv/x', 'file /srv/xy', {}, false],
  ['directory /srv/x', 'user shop', {}, false],
  ['directory /srv/x', 'absent /srv/x/a', {}, false],
  ['directory /srv/x', 'selinuxFileContext /srv/x/data(/.*)?', {}, false],
  ['mount /srv/x', 'file /srv/x/a', {}, false],
])('removing %s deletes %s %j: %s', (removed, declared, params, expected) => {
  const trees = deletedTrees(resource(removed, { version: '1.0' }));
  expect(trees.some((tree) => isDeletedWith(tree, resource(declared, params)))).toBe(expected);
});
