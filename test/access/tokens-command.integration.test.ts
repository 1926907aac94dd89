import { LiveFleet } from '../browser/live-fleet.ts';

test('tokens update grants rights to an existing token, and keeps its limits', async () => {
  const fleet = await LiveFleet.open([]);
  try {
    await fleet.live.call('secrets.set', { name: 'staging/db', value: btoa('a value') });
    const created = await fleet.run('tokens', 'create', 'ci', '--access', 'operate', '--on', 'host = a', '--approve');
    const listed = () => fleet.live.call('secrets.list', {}, created.stdout.trim());
    expect(await listed()).toEqual([]);
    expect(await fleet.run('tokens', 'update', 'ci', '--secrets', 'staging/*', '--read-files')).toMatchObject({
      code: 0,
      stdout: 'ci may operate on host = a, secrets staging/*, approves plans, reads files\n',
    });
    expect(await listed()).toMatchObject([{ name: 'staging/db' }]);
  } finally {
    await fleet.close();
  }
});

test('tokens revoke can be repeated, but fails for an unknown name', async () => {
  const fleet = await LiveFleet.open([]);
  try {
    await fleet.run('tokens', 'create', 'ci', '--access', 'view');
    expect(await fleet.run('tokens', 'revoke', 'cj')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('there is no token named cj.'),
    });
    expect(await fleet.run('tokens', 'revoke', 'ci')).toMatchObject({ code: 0, stdout: 'revoked ci\n' });
    expect(await fleet.run('tokens', 'revoke', 'ci')).toMatchObject({ code: 0, stdout: 'ci was already revoked\n' });
  } finally {
    await fleet.close();
  }
});
