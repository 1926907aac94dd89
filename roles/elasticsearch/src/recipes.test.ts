import type { Recipe } from '@rolecall/roles';
import { params } from './params.ts';
import { decommission, move, replace } from './recipes.ts';

const host = (last: number) => ({ name: `es-${last}`, address: `10.0.0.${last}`, labels: {}, facts: {} });
const hosts = [1, 2, 3, 4, 5].map(host);
const [first = host(1), second = host(2), third = host(3), fourth = host(4), fifth = host(5)] = hosts;
const context = {
  use: 'elasticsearch',
  params: params.parse({ server: { product: 'elasticsearch', version: '8.19.21', sha256: 'a' } }),
  peers: hosts,
  record: { founder: 'es-1', formed: true },
  decided: { founder: null, master: 'es-1', nodes: ['es-1', 'es-2', 'es-3'] },
  given: {},
  begun: false,
};
const stepNames = ({ steps, finally: last = [] }: Recipe): readonly string[] =>
  [...steps, ...last].map((step) => ('name' in step ? step.name : step.title));

describe('a node', () => {
  test('that is lost is replaced by another host or in place', () => {
    const change = { ...context, leaving: third, staying: [first, second] };
    expect(stepNames(replace({ ...change, joining: fourth }))).toEqual([
      'lost',
      'majority',
      'add es-4 to the cluster as an empty node',
      'update the node list on the remaining nodes',
      'retire',
      'empty',
      'whole',
      'stop and remove the node es-3, keeping its data',
    ]);
    const [, , inPlace] = replace({ ...change, joining: third }).steps;
    expect(inPlace).toMatchObject({ does: 'apply', params: { replace: ['es-3'] } });
    expect(() => replace({ ...change, staying: [], joining: fourth })).toThrow('the only node');
  });

  test('is moved by joining the new host, and is emptied before it stops', () => {
    const moving = { ...context, leaving: third, joining: fourth, staying: [first, second] };
    expect(stepNames(move(moving))).toEqual([
      'healthy',
      'add es-4 to the cluster',
      'empty',
      'stop and remove the node es-3, keeping its data',
      'gone',
      'update the node list on the remaining nodes',
      'retire',
      'whole',
      'admit',
    ]);
    expect(stepNames(move({ ...moving, begun: true }))).not.toContain('healthy');
    expect(() => move({ ...moving, staying: [] })).toThrow('the only node of a cluster cannot be moved');
  });

  test('is decommissioned only if three nodes remain', () => {
    const departure = { ...context, leaving: fifth, staying: [first, second, third, fourth] };
    expect(stepNames(decommission(departure)).slice(0, 2)).toEqual(['healthy', 'empty']);
    // A resumed recipe skips completed steps unless they have a `done` check.
    expect(decommission(departure).finally).toMatchObject([{ name: 'admit', done: expect.anything() }]);
    expect(() => decommission({ ...departure, staying: [first, second] })).toThrow('2 nodes would remain');
  });
});
