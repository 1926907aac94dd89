import { ansibleKinds } from '@rolecall/ansible/kinds';
import { packHashOf } from '@rolecall/compiler/pack-hash';
import type { Fault } from '@rolecall/protocol';
import { type Client, RefusedError } from './client/client.ts';
import type { Context } from './context.ts';
import { trustShippedPacks } from './shipped-packs.ts';

test.each([
  ['the shipped pack', {}, true, true],
  ['other code under the same name', { pack: '0'.repeat(64) }, true, false],
  ['a revoked pack', { state: 'revoked' }, true, false],
  ['an operator who is no admin', {}, false, false],
])('decides about trust for %s', async (_, changes, isAdmin, isTrusted) => {
  const [kind] = ansibleKinds;
  const row = {
    kind: kind.kind,
    package: '@rolecall/ansible',
    pack: await packHashOf(kind),
    state: 'asked',
    ...changes,
  };
  const call = async (method: string) => {
    if (method === 'packs.list') return [row];
    if (!isAdmin) throw new RefusedError({ code: 'not_allowed', message: 'needs admin' } as Fault);
    return Object.assign(row, { state: 'admitted' });
  };
  const context = { stderr: { write: () => true } } as unknown as Context;
  expect(await trustShippedPacks({ call } as unknown as Client, context)).toBe(isTrusted);
  expect(row.state === 'admitted').toBe(isTrusted);
});
