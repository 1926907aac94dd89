import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

const SCRIPT = readFileSync(new URL('./default-data.sh', import.meta.url), 'utf8').replace('/usr/sbin/mariadbd', '-');

test.each(['/var/lib/mysql', '/var/lib/mariadb'])('finds the default %s in the server program', (path) => {
  const input = `\x7fELF\0/usr/share/mariadb\0${path}\0`;
  expect(execFileSync('bash', ['-c', `${SCRIPT}default_data`], { input, encoding: 'utf8' })).toBe(`${path}\n`);
});
