import { fleetInventory } from './fleet-inventory.ts';

test('warns if two labels become one group', async () => {
  const rows = ['a-1', 'a-1', 'a.1'].map((zone, i) => ({ name: `web-${i}`, labels: { zone } }));
  const warnings: string[] = [];
  await fleetInventory({ call: async (method) => (method === 'query' ? [] : rows) as never }, (text) =>
    warnings.push(text),
  );
  expect(warnings).toEqual([
    'the group zone_a_1 has the hosts of both the label zone=a-1 and the label zone=a.1 [code: group_name_clash]',
  ]);
});
