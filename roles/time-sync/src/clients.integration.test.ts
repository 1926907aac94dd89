import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { programText } from '@rolecall/roles';

/** These tests run the script in a real shell, against chrony configurations in a temporary directory. */
let dir: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'serves-'));
  mkdirSync(join(dir, 'conf.d'));
});
afterEach(() => rmSync(dir, { recursive: true }));

function linesOf(conf: string): readonly string[] {
  const path = join(dir, 'chrony.conf');
  writeFileSync(path, conf);
  const program = programText(new URL('./serves.sh', import.meta.url)).replaceAll('/usr/sbin/chronyd', '/bin/sh');
  const result = spawnSync('sh', ['-c', program, 'serves', path], { encoding: 'utf8' });
  expect([result.status, result.stderr]).toEqual([0, '']);
  return result.stdout.split('\n').filter((line) => line !== '');
}

describe('NTP client configuration', () => {
  test('is read from all chrony files, ignoring server lines', () => {
    writeFileSync(join(dir, 'conf.d/lan.conf'), 'allow 192.168.0.0/16\nserver 10.0.0.1\n');
    writeFileSync(join(dir, 'conf.d/notes.txt'), 'allow all\n');
    const conf = `pool 2.debian.pool.ntp.org iburst\nconfdir ${dir}/conf.d\n# allow all\n  allow 10.0.0.0/8\nmakestep 1 3\nallow 10.0.0.0/8\n`;
    expect(linesOf(conf)).toEqual(['line allow 10.0.0.0/8', 'line allow 192.168.0.0/16']);
    expect(linesOf('pool 2.debian.pool.ntp.org iburst\nlocalhost 1\n')).toEqual([]);
  });

  test('includes only the preserved lines if the role wrote the file', () => {
    const own = '# Written by Rolecall.\nserver x iburst\nlocal stratum 10\nallow 10.0.0.2\nmakestep 1 3\n';
    expect(linesOf(own)).toEqual([]);
    expect(linesOf(`${own}# As it was before:\nallow 10.9.0.0/16\n`)).toEqual(['line allow 10.9.0.0/16']);
  });
});
