import { ask, defineRole, file, z } from '../index.ts';
import { testRole } from './testing.ts';

const peers = defineRole({
  name: 'peers',
  params: z.object({ port: z.number().default(80) }),
  observe: { old: () => ask.file('/etc/peers') },
  decide: ({ answers }) => ({ known: Object.keys(answers.old) }),
  resources: ({ params, peers, host, decided }) => [
    file('/etc/peers', {
      content: `${host.name} ${peers.map(({ address }) => address)} ${params.port} ${decided.known}`,
    }),
  ],
  outputs: ({ host }) => ({ address: host.address }),
});

test("applies the parameters' defaults, and passes the hosts and their answers", () => {
  const tested = testRole((hosts) => peers.on(hosts, {}), {
    a: {},
    b: { address: '10.0.0.2', answers: { old: { is: 'absent', reason: 'no such file' } } },
  });
  expect(tested.resource('file', '/etc/peers', 'b').content).toBe('b 192.0.2.1,10.0.0.2 80 b');
  expect(tested.outputs()).toEqual({ address: '192.0.2.1' });
});

test('reports invalid parameters, and lists the resources if one is missing', () => {
  expect(() => testRole((hosts) => peers.on(hosts, { port: 'x' as never }))).toThrow('invalid parameters');
  expect(() => testRole((hosts) => peers.on(hosts, {})).resource('file', '/x')).toThrow('it declares: file /etc/peers');
});

test('rejects a use that would be tested on other hosts than it selects', () => {
  expect(() => testRole(() => peers.on(['a'], {}), { a: {}, b: {} })).toThrow('with all the hosts');
});
