import { examineBackups } from './backups.ts';

const ID = '20270108-140349-hfp33';

test.each([
  ['repository', `run on a member: /usr/local/lib/rolecall/backups-redis delete ${ID}`],
  ['controller', `run: controller artifacts prune --older-than 3660d --release ${ID}`],
  ['host', 'wait until it is due to expire'],
])('explains how to release a held backup whose storage is %s', (storage, advice) => {
  const backup = { site: 'shop', use: 'redis', id: ID, storage };
  const problems = [{ kind: 'held', message: 'it is held', backup: ID }];
  const { findings } = examineBackups({
    backups: [{ ...backup, use: 'etcd', storage: 'external' }, backup],
    uses: [{ site: 'shop', use: 'redis', configured: true, problems }],
  } as never);
  expect(findings).toMatchObject([{ todo: expect.stringContaining(advice) }]);
});
