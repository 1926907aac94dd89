import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { REFRESH_INITRAMFS } from '../generated/programs.ts';

let dir: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'initramfs-'));
});
afterEach(() => rmSync(dir, { recursive: true }));

test.each([
  ['lsinitramfs', 'update-initramfs', 'initrd.img-7.0-1', '-u -k 7.0-1'],
  ['lsinitrd', 'update-initramfs', 'initrd.img-7.0-1', '-u -k 7.0-1'],
  ['lsinitrd', 'dracut', 'initrd.img-7.0-1', '--force ./initrd.img-7.0-1 7.0-1'],
  ['lsinitrd', 'dracut', 'initramfs-7.0-1.img', '--force ./initramfs-7.0-1.img 7.0-1'],
])('with %s and %s, rebuilds %s only if it contains the module', (lister, builder, image, args) => {
  const programs = { sed: 'sed', grep: 'grep', [lister]: 'cat', [builder]: 'echo' };
  for (const [name, real] of Object.entries(programs))
    writeFileSync(join(dir, name), `#!/bin/sh\nexec /bin/${real} "$@"`, { mode: 0o755 });
  mkdirSync(join(dir, '7.0-1'));
  writeFileSync(join(dir, image), 'kernel/usb-storage.ko.zst\n');
  const script = REFRESH_INITRAMFS.replaceAll(/\/boot|\/lib\/modules/g, '.');
  const refresh = (module: string) =>
    execFileSync('/bin/sh', ['-c', script, 'sh', module], { cwd: dir, env: { PATH: dir }, encoding: 'utf8' }).trim();
  expect([refresh('usb_storage'), refresh('floppy')]).toEqual([args, '']);
});
