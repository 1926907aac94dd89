import { lockoutWarning, type Target } from './targets.ts';

test.each([
  ['logins', ['app'], expect.stringContaining('temporary account')],
  ['logins', [], expect.stringMatching(/no site declares .* detected \[code: clients_may_lose_access\]$/)],
  [undefined, ['app'], expect.stringMatching(/no site declares .* detected \[code: clients_may_lose_access\]$/)],
])('names the clients that may be locked out (output: %s, clients: %j)', (loginOutput, clients, expected) => {
  const document = { roles: [{ name: 'db', rotation: { secrets: ['password'], loginOutput } }] };
  const target = { document, servers: [{ role: 'db' }], clients } as unknown as Target;
  expect(lockoutWarning([target])).toEqual(expected);
});
