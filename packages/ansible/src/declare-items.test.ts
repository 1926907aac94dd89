import { declareItem } from './declare-items.ts';
import type { Item } from './items.ts';
import { type HostCondition, HostValue, Registered } from './registered.ts';

const declared = (shell: string | undefined) =>
  declareItem({
    ...{ kind: 'directory', key: '/srv/app', params: {}, guard: { shell }, notify: [] },
    at: { file: 'site.ts', line: 1, column: 1 },
  } as unknown as Item);

test.each(['rc', 'stdout', 'failed'])(
  'a condition on the %s of a registered command may write, as in Ansible',
  (name) => {
    const value = new Registered('status', { ids: [], program: ['rabbitmqctl', 'status'] }).member(name);
    const shell = value instanceof HostValue ? `[ -n ${value.shell} ]` : (value as HostCondition).guard.shell;
    expect(declared(shell).guardWrites).toBe(true);
  },
);

test('a condition that only tests for a file stays read-only', () => {
  expect(declared("! { [ -e '/etc/legacy.conf' ]; }").guardWrites).toBeUndefined();
});
