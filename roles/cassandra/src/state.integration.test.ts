import { DATA, NODE_SETTINGS, SETTINGS } from './paths.ts';
import { STATE_PROGRAM } from './program-texts.ts';
import { FakeCassandraHost } from './testing/fake-host.ts';

function stateOfStoppedMember(sstable: string, nodeSettings?: string) {
  using host = new FakeCassandraHost();
  if (nodeSettings !== undefined) host.write(NODE_SETTINGS, nodeSettings);
  host.write(`${SETTINGS}/cassandra.yaml`, 'storage_compatibility_mode: "NONE"\n');
  host.write(`${DATA}/data/system/local-1/${sstable}`, '');
  return host.ran(['sh', '-s'], STATE_PROGRAM, []);
}

describe.each([
  ['this release', undefined],
  ['0.1.0', 'use=cassandra\n'],
])('a stopped member that %s installed', (_, nodeSettings) => {
  test.each([
    ['oa-1-big-Data.db', 'running-mode NONE\n'],
    ['da-1-bti-Data.db', 'running-mode NONE\n'],
    ['nb-1-big-Data.db', ''],
  ])('with %s reports %j', (sstable, stdout) => {
    expect(stateOfStoppedMember(sstable, nodeSettings)).toEqual({ status: 0, stdout, stderr: '' });
  });
});

test.each([
  ['', '', 'running-mode NONE\n'],
  ['storage_compatibility_mode: CASSANDRA_4\n', '', 'running-mode NONE\n'],
  ['storage_compatibility_mode: UPGRADING\n', '', 'running-mode UPGRADING\n'],
  ['', 'UPGRADING\n', 'storage-mode UPGRADING\n'],
])('files of 5.0 with the configuration %j and the recorded mode %j give %j', (config, recorded, stdout) => {
  using host = new FakeCassandraHost();
  host.write(`${SETTINGS}/cassandra.yaml`, config);
  host.write(`${DATA}/storage-mode`, recorded);
  host.write(`${DATA}/data/system/local-1/oa-1-big-Data.db`, '');
  expect(host.ran(['sh', '-s'], STATE_PROGRAM, [])).toEqual({ status: 0, stdout, stderr: '' });
});
