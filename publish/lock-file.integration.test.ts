import { spawnSync } from 'node:child_process';
import { ROOT } from './packages.ts';

// npm 11 installs despite a conflict with an optional peer, but the older npm of Debian and Ubuntu refuses to.
// nx has such a conflict: it accepts no TypeScript after 6, which is why package.json overrides its range.
test('the lock file satisfies every dependency, including optional peers', () => {
  const { stdout } = spawnSync('npm', ['ls', '--package-lock-only', '--all', '--json'], {
    cwd: ROOT,
    encoding: 'utf8',
  });
  const { name, problems = [] } = JSON.parse(stdout);
  expect({ name, problems }).toEqual({ name: 'rolecall', problems: [] });
});
