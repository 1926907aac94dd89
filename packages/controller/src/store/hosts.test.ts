import type { HostId, HostName, InstanceId, RunId } from '@rolecall/protocol';
import { Database } from './database.ts';
import { enrolHost, findHost, recordHostAddress, revokeHost } from './hosts.ts';
import { recordInstanceOwner } from './instance-owners.ts';

const name = 'db-1' as HostName;
let database: Database;
beforeEach(() => {
  database = new Database(':memory:');
  enrol('first');
  recordHostAddress(name, '10.0.0.1').applyTo(database);
});
afterEach(() => database.close());

const enrol = (id: string) =>
  enrolHost(name, {}, { id: id as HostId, serial: id, notAfter: 0, sealingKey: '' }).applyTo(database);

test('a rebuilt host keeps its address', () => {
  enrol('second');
  expect(findHost(database, name)?.address).toBe('10.0.0.1');
});

test('a revoked host loses its address on re-enrollment, unless it still has instances', () => {
  revokeHost(name).applyTo(database);
  recordInstanceOwner({ instance: `redis@${name}` as InstanceId, site: 'shop', run: 'r-1' as RunId }).applyTo(database);
  enrol('second');
  expect(findHost(database, name)?.address).toBe('10.0.0.1');
  revokeHost(name).applyTo(database);
  database.run('DELETE FROM instance_owner');
  enrol('third');
  expect(findHost(database, name)?.address).toBeNull();
});
