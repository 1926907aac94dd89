import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Evaluator } from '../evaluator/evaluator.ts';
import { withScopeErrors } from './out-of-scope.ts';

const diagnosis = new ControllerError(
  'no_majority',
  'etcd has lost its quorum. Move its data away and restore a backup.',
);
const failing = { ask: () => Promise.reject(diagnosis) } as unknown as Evaluator;

const ask = (call: string, ...scope: string[]) =>
  withScopeErrors(failing, 'ci', (host) => scope.includes(host)).ask({
    call,
    use: 'etcd',
    peers: ['a', 'b', 'c'].map((name) => ({ name })),
  } as never);

test.each(['decide', 'order', 'recipe'])(
  "withholds a role's diagnosis in %s if members are out of scope",
  async (call) => {
    await expect(ask(call, 'a')).rejects.toMatchObject({
      code: 'not_allowed',
      message: 'cannot determine the state of etcd: ci has no access to 2 of its hosts',
    });
  },
);

test('keeps the error if every member is in scope, or if the call does not judge the cluster', async () => {
  await expect(ask('decide', 'a', 'b', 'c')).rejects.toBe(diagnosis);
  await expect(ask('resources', 'a')).rejects.toBe(diagnosis);
});
