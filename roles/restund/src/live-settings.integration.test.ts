import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PROGRAM } from './live-settings.ts';

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'relay-settings-'));
});
afterEach(() => rmSync(directory, { recursive: true }));

test('accepts merged and undocumented option names, but not the end of a name', () => {
  const help =
    'Usage: turnserver\n -q, --user-quota\t<number>\n --listening-port\t<port>\n --tls-listening-port\t<port>\n';
  writeFileSync(join(directory, 'exe'), [help, 'user-quota', 'tls-listening-port', 'port', 'no-sslv2', ''].join('\0'));
  writeFileSync(join(directory, 'limits'), '');
  const script = `ss() { :; }\n${PROGRAM.replaceAll('/proc/', directory)}`;
  const names = ['user-quota', 'listening-port', 'no-sslv2', 'quota', 'port', 'sslv2', 'user'];
  const output = execFileSync('sh', ['-c', script, 'sh', '1', '2', '3', ...names], { encoding: 'utf8' });
  expect(output.match(/[\w-]+(?=\taccepted)/g)).toEqual(names.slice(0, 3));
  expect(output.match(/[\w-]+(?=\tignored)/g)).toEqual(names.slice(3));
});
