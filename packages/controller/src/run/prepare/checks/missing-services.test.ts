import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { missingServices } from './missing-services.ts';

const create = (kind: string, key: string, ...differences: object[]) => ({ kind, key, action: 'create', differences });
const plan = (instance: string, ...changes: object[]) => ({ instance, outcome: 'changed', changes });
function notes(...plans: { instance: string }[]) {
  const nodes = plans.map((planned) => ({ ...partsOfInstance(planned.instance as never), planned }));
  const run = { instances: { onHost: (name: string) => nodes.filter(({ host }) => host === name) } };
  const events = missingServices.report?.({ run, nodes, uses: nodes.map(({ use }) => use) } as never);
  return (events as unknown as { note: string }[]).map(({ note }) => note);
}
const service = create('service', 'app@one');

test('warns once about a service that only a later change, or one on another host, could install', () => {
  const unrelated = [create('file', '/etc/app.conf'), create('user', 'app'), create('unit', 'other.service')];
  const pkg = create('package', 'app');
  expect(notes(plan('web@c', pkg, service), plan('web@a', ...unrelated, service, pkg), plan('web@b', service))).toEqual(
    [expect.stringContaining('the service app@one does not exist on a,b,')],
  );
});

test.each([
  create('package', 'anything'),
  create('command', 'install'),
  create('vendor.installer', 'x'),
  create('unit', 'app@.service'),
  create('unit', 'other@.service', { how: 'text', diff: '+Alias=app@.service' }),
  create('file', '/etc/systemd/system/app@.service'),
])('does not warn after $kind $key, in the same role or an earlier one', (change) => {
  expect(notes(plan('web@a', change, service))).toEqual([]);
  expect(notes(plan('base@a', change), plan('web@a', service))).toEqual([]);
});

test('does not warn after a role that could not be planned, or about a mask', () => {
  expect(notes({ ...plan('base@a'), outcome: 'skipped' } as never, plan('web@a', service))).toEqual([]);
  expect(notes(plan('web@a', create('service', 'x', { how: 'value', property: 'masked', to: true })))).toEqual([]);
});
