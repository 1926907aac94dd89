import type { Answers } from '@rolecall/roles';
import { type Found, readFound, refuseConflictingNodes } from './take-over.ts';

const on = (hosts: Readonly<Record<string, Partial<Found>>>): Answers<Found> =>
  Object.fromEntries(
    Object.entries(hosts).map(([host, found]) => [host, { is: 'value', value: { member: false, ...found } }]),
  );
const read = (stdout: string) => readFound({ exitCode: 0, stdout, stderr: '' });

test('parses the output of found.sh', () => {
  expect(read('')).toEqual({ member: false });
  expect(read('member=yes\nkey=1a2b\n')).toEqual({ member: true, key: '1a2b' });
  expect(read('runs=my-waku.service\nfile=/etc/systemd/system/waku.service\n')).toEqual({
    runs: 'my-waku.service',
    file: '/etc/systemd/system/waku.service',
    member: false,
  });
});

test.each<[string, Partial<Found>, RegExp]>([
  [
    'a service',
    { runs: 'my-waku.service' },
    /\(my-waku.service\): systemctl disable --now my-waku.service\. .*waku\/key/,
  ],
  ['a container', { runs: 'docker-1a2b.scope' }, /stop its container and remove it\. /],
  ['a stopped unit', { file: '/etc/systemd/system/waku.service' }, /--now waku, and delete \/etc/],
  ['a manually started process', { runs: '' }, /a process without a unit\): stop that process\. /],
])('rejects %s outside the role, with instructions', (_, other, message) => {
  expect(() => refuseConflictingNodes(on({ 'node-1': other }))).toThrow(message);
});

test("rejects a returning host that still has its replacement's key", () => {
  const key = '1a2b';
  expect(() => refuseConflictingNodes(on({ 'node-1': { key }, 'node-4': { key, member: true } }))).toThrow(
    'node-1 still has the key of the node that now runs on node-4: delete /var/lib/waku/key on node-1',
  );
  refuseConflictingNodes(on({ 'node-1': { key, member: true }, 'node-4': { key, member: true } }));
});

test('accepts a host that has no node, has an imported key or is offline', () => {
  refuseConflictingNodes({
    ...on({ 'node-1': {}, 'node-3': { key: '1a2b' } }),
    'node-2': { is: 'unknown', reason: 'away' },
  });
});
