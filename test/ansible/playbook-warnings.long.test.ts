import type { KindName } from '@rolecall/protocol';
import { writeFiles } from '../../packages/ansible/src/testing/declared.ts';
import { LiveFleet } from '../browser/live-fleet.ts';
import { ensureAnsible } from './install.ts';

let fleet: LiveFleet;
beforeAll(async () => {
  ensureAnsible();
  fleet = await LiveFleet.open(['web-1']);
});
afterAll(() => fleet.close());

function apply(keyword: string) {
  writeFiles(fleet.live.folder, {
    hosts: 'web-1 ansible_user=root\n',
    'site.yml': `- hosts: all\n  tasks:\n    - {copy: {dest: /etc/motd, content: Hello, mode: '0644'}, ${keyword}}\n`,
  });
  return fleet.run('apply', 'site.yml', '-i', 'hosts', '-y', '--fail-on-warning');
}

test("--fail-on-warning stops a playbook for the converter's warnings and for the plan's", async () => {
  expect(await apply('diff: false')).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/^warning: .*site\.yml:3: .*\[value_in_plain_text\]$.*the plan was not applied/ms),
  });
  fleet.host('web-1').warnings = [{ kind: 'file' as KindName, key: '/etc/motd', sentence: 'it is cold' }];
  expect(await apply('name: greet')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('(resource_warning); the plan was not applied'),
  });
  expect(await fleet.live.call('runs.list', { mode: 'apply', limit: 1 })).toEqual([]);
  fleet.host('web-1').warnings = [];
  expect(await apply('name: greet')).toMatchObject({ code: 0 });
});
