import { execFileSync, spawnSync } from 'node:child_process';
import * as fc from 'fast-check';
import { matchPackage } from './advisory-match.ts';

beforeAll(() => {
  if (spawnSync('rpm', ['--version']).error)
    execFileSync('apt-get', ['install', '--yes', '--no-install-recommends', 'rpm']);
});

const version = fc.stringMatching(
  /^(1:)?[12](\.0|\.9|\.10|~rc1|a|\+dfsg){0,2}-[12](\+deb12u2|\+deb12u10|~bpo1|\.el9)?$/,
);

const IS_OLDER: Readonly<Record<string, (a: string, b: string) => boolean>> = {
  'debian:12': (a, b) => spawnSync('dpkg', ['--compare-versions', a, 'lt', b]).status === 0,
  'rocky:9': (a, b) => execFileSync('rpm', ['--eval', `%[v"${a}" < v"${b}"]`], { encoding: 'utf8' }) === '1\n',
};

test.each(Object.entries(IS_OLDER))('matching on %s agrees with its package manager', async (release, isOlder) => {
  const agrees = fc.property(version, version, version, (installed, introduced, fixed) => {
    fc.pre(isOlder(introduced, fixed));
    const match = matchPackage(release, { name: 'x', binaries: [], versions: [installed] }, [
      { ranges: [[{ fixed }, { introduced }]], versions: [] },
    ]);
    expect(match?.fixed).toBe(!isOlder(installed, introduced) && isOlder(installed, fixed) ? fixed : undefined);
  });
  await fc.assert(agrees, { numRuns: 200 });
});
