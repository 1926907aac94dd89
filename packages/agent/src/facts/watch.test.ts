import { appendFileSync, cpSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { watchMachine, watchPackages } from './watch.ts';

test('debounces consecutive writes and ignores other files', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'dpkg-'));
  let calls = 0;
  let onFirstCall = () => {};
  const first = new Promise<void>((resolve) => {
    onFirstCall = resolve;
  });
  const stop = watchPackages(
    () => {
      calls++;
      onFirstCall();
    },
    directory,
    300,
  );
  try {
    writeFileSync(join(directory, 'lock'), '');
    for (let i = 0; i < 5; i++) {
      writeFileSync(join(directory, 'status-new'), `${i}`);
      renameSync(join(directory, 'status-new'), join(directory, 'status'));
    }
    await first;
    await pause(600);
    expect(calls).toBe(1);
  } finally {
    stop();
    rmSync(directory, { recursive: true });
  }
});

test('does nothing on a host without dpkg', () => {
  expect(watchPackages(() => {}, '/nowhere/at/all')).not.toThrow();
});

test.each([
  ['a new host name', 'proc/sys/kernel/hostname', '-renamed'],
  ['a new mount', 'proc/self/mountinfo', '99 1 8:17 / /srv/new rw - ext4 /dev/sdz1 rw\n'],
  ['another name server', 'etc/resolv.conf', 'nameserver 192.0.2.53\n'],
])('notices %s', async (_, path, addition) => {
  const root = mkdtempSync(join(tmpdir(), 'machine-'));
  cpSync(new URL('./fixtures/debian-12', import.meta.url), root, { recursive: true, verbatimSymlinks: true });
  const changed = Promise.withResolvers();
  let calls = 0;
  const stop = watchMachine(() => changed.resolve(++calls), { root, address: '192.0.2.7', interfaces: {} }, 10);
  try {
    await pause(100);
    expect(calls).toBe(0);
    appendFileSync(join(root, path), addition);
    expect(await changed.promise).toBe(1);
  } finally {
    stop();
    rmSync(root, { recursive: true });
  }
});
