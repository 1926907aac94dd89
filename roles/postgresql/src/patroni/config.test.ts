import { dynamicConfig } from './config.ts';
import { params } from './params.ts';

const configFor = (given: object) =>
  dynamicConfig({
    use: 'db',
    peers: [{ name: 'db-1' }, { name: 'db-2.example' }],
    params: params.parse({ version: 15, etcd: { endpoints: ['https://127.0.0.1:2379'] }, ...given }),
  } as never);

test("every member has a permanent slot, next to the site's own", () => {
  const physical = { type: 'physical' };
  expect(configFor({ patroni: { slots: { reports: physical } } })).toHaveProperty('slots', {
    db_1: physical,
    db_2_example: physical,
    reports: physical,
  });
});

test('replicas read the archive if there is one, and if that needs no restart', () => {
  const setting = 'postgresql.recovery_conf.restore_command';
  expect(configFor({ backups: {} })).toHaveProperty(setting, expect.stringContaining('--stanza=db archive-get %f %p'));
  expect(configFor({})).not.toHaveProperty(setting);
  expect(configFor({ backups: {}, version: 13 })).not.toHaveProperty(setting);
});
