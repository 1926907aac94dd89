import { checkTransportPort } from './transport-port.ts';

test('only a single node can change its transport port', () => {
  const change = (value: string, port: number) => () => checkTransportPort({ a: { is: 'value', value } }, ['a'], port);
  const cluster = '10.0.0.1:9300\n10.0.0.2:9300\n10.0.0.3:9300\n';
  expect(change(cluster, 9301)).toThrow('from 9300 to 9301');
  expect(change(cluster, 9300)).not.toThrow();
  expect(change('10.0.0.1:9300\n', 9301)).not.toThrow();
});
