import { type Target, temporaryAccountWarning } from './targets.ts';

test.each([
  ['logins', ['app'], expect.stringContaining('temporary account')],
  ['logins', [], undefined],
  [undefined, ['app'], undefined],
])('warns only if clients change their login (output: %s, clients: %j)', (loginOutput, clients, expected) => {
  const document = { roles: [{ name: 'db', rotation: { secrets: ['password'], loginOutput } }] };
  const target = { document, servers: [{ role: 'db' }], clients } as unknown as Target;
  expect(temporaryAccountWarning([target])).toEqual(expected);
});
