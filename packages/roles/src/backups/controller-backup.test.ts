import { buildSite, defineSite, type SiteInput } from '../site.ts';

const recoveryKey = `age1${'q'.repeat(58)}`;
const repository = { type: 'directory', path: '/mnt/backups' } as const;
type Backups = NonNullable<SiteInput['backups']>;
const build = (backups: Backups) =>
  buildSite(defineSite({ name: 'shop', hosts: { a: {} }, backups, use: () => {} })).document;

test("the controller's backups have the site's defaults, and need a recovery key", () => {
  expect(build({ repository, recoveryKey }).controllerBackup).toEqual({
    repository,
    recoveryKey,
    schedule: '02:00',
    keep: 7,
  });
  expect(build({ repository })).not.toHaveProperty('controllerBackup');
});

test.each<[string, Backups]>([
  ['must be the public key', { repository, recoveryKey: 'AGE-SECRET-KEY-1ABC' }],
  ['needs a `repository`', { recoveryKey }],
  ['schedule: expected a time', { repository, recoveryKey, schedule: 'nightly' }],
  ['cannot refer to hosts', ({ host }) => ({ recoveryKey, repository: { ...repository, path: host('a').address } })],
])('refuses a setting with the message "%s"', (message, backups) => {
  expect(() => build(backups)).toThrow(message);
});
