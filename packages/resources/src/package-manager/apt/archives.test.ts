import type { Host } from '../../contract/host.ts';
import { inspectQuietInstall } from './archives.ts';

const hostWith = (stdout: string) =>
  ({
    list: async () => ['tool_1%3a2_amd64.deb'],
    stat: async () => undefined,
    readFile: async () => undefined,
    query: async () => ({ stdout }),
  }) as unknown as Host;
const check = (stdout: string, start: boolean, version = '1:2') =>
  inspectQuietInstall(hostWith(stdout), [{ name: 'tool', version, start }]).then((units) => units !== undefined);

test.each([
  ['', true, true],
  ['# invoke-rc.d tool start\n. /usr/share/debconf/confmodule', true, true],
  ['systemctl --system daemon-reload\ndeb-systemd-invoke start tool', false, true],
  ['  . /usr/share/postgresql-common/maintscripts-functions', false, true],
  ['activate-noawait nginx-reload', false, true],
  ['systemctl enable --now tool', false, false],
  ['systemctl enable tool; deb-systemd-invoke start tool', false, true],
  [`${'0'.repeat(32)}  lib/systemd/system/tool.service`, false, true],
  ['service tool restart', false, false],
])('the script %j allows an early install with start: %s, and without: %s', async (script, ...expected) => {
  const stdout = `#!/bin/sh\n${script}\nPackage: tool\n`;
  expect([await check(stdout, true), await check(stdout, false)]).toEqual(expected);
});

test('a missing or unreadable archive is not installed early', async () => {
  expect([await check('Package: tool', false, '3'), await check('', false)]).toEqual([false, false]);
});
