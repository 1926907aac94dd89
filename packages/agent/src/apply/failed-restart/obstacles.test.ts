import { compareTexts } from '../side-effects/changed-lines.ts';
import { whyNotUndo } from './obstacles.ts';

const serviceWith = (undoFailedRestart: unknown) => ({ kind: 'service', key: 'db', params: { undoFailedRestart } });
const conf = { kind: 'file', key: '/etc/db.conf', params: {} };
const edited = (before: string, now: string) => ({
  files: [{ resource: conf, ...compareTexts([before], [now]) }],
});
const baseline = (service: object, pendingRestarts: string[] = []) => ({
  baseline: { activity: { services: [{ stopsWith: ['db.service'], ...service }] }, pendingRestarts },
});
const also = (kind: string, params = {}) => ({ written: [conf, { kind, key: 'x', params }] });

const why = (changes: object) =>
  whyNotUndo({
    service: serviceWith(true),
    written: [conf],
    catalog: { secrets: [{ name: 'db', version: 2 }] },
    previous: { secrets: [{ name: 'db', version: 2 }], resources: [serviceWith({ unlessChanged: ['/a'] })] },
    secrets: ['hunter22'],
    ...baseline({}),
    ...edited('size 1', 'size lots'),
    ...changes,
  } as never);

test.each([
  ['a changed setting', {}],
  ['a changed upstream', edited('proxy_pass http://a;', 'proxy_pass http://b;')],
  ['a data path that only gains a comma', edited('{\n"data": ["/a"]\n}', '{\n"data": ["/a"],\n"size": 1\n}')],
  ['broken JSON next to a data path', edited('{\n"data": "/a"\n}', '{\n"data": "/a",\n"size": lots\n}')],
  ['the same in a file with CRLF', edited('data: "/a"\r\n', 'data: "/a",\r\nsize: 1\r\n')],
  ['a change next to a password', edited('{ "password": "old" }', '{ "password": "old", "size": "lots" }')],
  ['the same data paths', { service: serviceWith({ unlessChanged: ['/a'] }) }],
  ['a take-over', { previous: undefined }],
])('undoes %s', (_, changes) => {
  expect(why(changes)).toBeUndefined();
});

test.each([
  ['its program was upgraded', baseline({ isOutdated: true })],
  ['never run with the previous files', baseline({}, ['db'])],
  ['package x changed too', also('package')],
  ['command x changed too', also('command')],
  ['file x changed too', also('file', { mode: 0o755 })],
  ['`unlessChanged`', { service: serviceWith({ unlessChanged: ['/b'] }) }],
  ['`unlessChanged`', { service: serviceWith({ unlessChanged: ['/a'] }), previous: undefined }],
  ['the secret db was changed', { catalog: { secrets: [{ name: 'db', version: 3 }] } }],
  ['a credential in /etc/db.conf', edited('login old', 'login hunter22')],
  ['a credential in /etc/db.conf', edited('ADMIN_PASSWORD=old', '')],
  ['a credential in /etc/db.conf', edited('PASSWORD=old\n', 'PASSWORD=old\r\n')],
  ['a credential in /etc/db.conf', edited('SECRET_KEY_BASE=old', 'SECRET_KEY_BASE=new')],
  ['a data path in /etc/db.conf', edited('', '"data-root": "/mnt/new"')],
  ['a data path in /etc/db.conf', edited('PGDATA=/mnt/old', '')],
  ['a credential in /etc/db.conf', edited('URL=postgres://app:old@db/shop', '')],
  ['a credential in', edited('[{"password":"A"},{"password":"A"}]', '[{"password":"B"},{"password":"A"}]')],
  ['a credential in', edited('{"password":{"app":"A"}}', '{"password":{"app":"B"}}')],
  ['a data path in', edited('{"a":{"data":"/a"},"b":{"data":"/b"}}', '{"a":{"data":"/b"},"b":{"data":"/a"}}')],
  ['none of its files changed', { files: [] }],
])('does not undo: %s', (reason, changes) => {
  expect(why(changes)).toContain(reason);
});
