import { RUNS_CONTAINERS } from './side-effect-check.ts';

test.each([
  ['ExecStart=docker run shop', true],
  ['ExecStart={ path=/usr/bin/docker ; argv[]=/usr/bin/docker compose up ; start_time=[n/a] }', true],
  ['ExecStartPre=+/usr/local/sbin/rolecall-guard-docker start', false],
  ['Description=Checks that docker may start', false],
])('%s runs containers: %s', (line, expected) => {
  expect(RUNS_CONTAINERS.test(`[Service]\n${line}\n`)).toBe(expected);
});
