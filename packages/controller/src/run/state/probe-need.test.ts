import { mayBeStarting } from './probe-need.ts';

const service = (pending: string) => ({
  ...{ kind: 'service', key: 'nginx', action: 'update' },
  differences: [{ how: 'value', property: 'owed', from: [`${pending}: file:/etc/nginx`], to: [] }],
});

test.each([
  ['a reload', false, [service('reload')], []],
  ['a restart', true, [service('restart')], []],
  ['a reload that restarts', true, [service('reload')], [{ code: 'reload_restarts' }]],
  ['a reload and a command', true, [service('reload'), { kind: 'command', action: 'run', differences: [] }], []],
])('after %s, a service may be starting: %s', (_, expected, changes, warnings) => {
  const instance = { after: [], job: null, begun: false, disturbed: true, planned: { changes, warnings } };
  const instances = { onHost: () => [instance], ofWhole: () => [instance] };
  expect(mayBeStarting({ instances } as never, instance as never)).toBe(expected);
});
