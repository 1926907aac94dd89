import { matchesHash, NATIVE, newHash, SHA2, sha256Crypt } from './password.ts';

// The expected values are from `openssl passwd -5 -salt SALT PASSWORD`.
test.each([
  ['x', 'hcyDOxdIg0p3xyqtpHh/v8Ph.am06tQaovp1KpEklb7'],
  ['a pässword that is longer than one SHA-256 digest', 'nkwYGLtZx1yru7QfBPBGh6PSv7jUUOXnZhaxhEIeND.'],
])('hashes %j as OpenSSL does', (password, checksum) => {
  expect(sha256Crypt(Buffer.from(password), Buffer.from('saltsalt'), 5_000)).toBe(checksum);
});

test('hashes a native password as the function PASSWORD does', () => {
  expect(newHash(NATIVE, 'password')).toBe('*2470C0C06DEE42FD1618BB99005ADCA2EC9D1E19');
});

test.each([NATIVE, SHA2])('a hash for %s matches only its password', (plugin) => {
  const hash = newHash(plugin, 'right');
  expect([matchesHash('right', hash), matchesHash('wrong', hash), matchesHash('right', '')]).toEqual([
    true,
    false,
    false,
  ]);
});
