import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { REFRESH_INITRAMFS } from '../generated/programs.ts';

let dir: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'initramfs-'));
});
afterEach(() => rmSync(dir, { recursive: true }));

const CONTENTS = 'kernel/usb-storage.ko.zst\n';

function install(image: string, programs: Record<string, string>): void {
  for (const name of ['sed', 'grep', 'sync', 'mv', 'rm']) symlinkSync(`/bin/${name}`, join(dir, name));
  for (const [name, code] of Object.entries(programs))
    writeFileSync(join(dir, name), `#!/bin/sh\n${code}`, { mode: 0o755 });
  mkdirSync(join(dir, '7.0-1'));
  writeFileSync(join(dir, image), CONTENTS);
}

const script = REFRESH_INITRAMFS.replaceAll(/\/boot|\/lib\/modules/g, '.');
const refresh = (module: string) =>
  execFileSync('/bin/sh', ['-c', script, 'sh', module], { cwd: dir, env: { PATH: dir }, encoding: 'utf8' }).trim();

test.each(['lsinitramfs', 'lsinitrd'])('with %s, rebuilds an image only if it contains the module', (lister) => {
  install('initrd.img-7.0-1', { [lister]: '/bin/cat "$1"', 'update-initramfs': 'echo "$@"' });
  expect([refresh('usb_storage'), refresh('floppy')]).toEqual(['-u -k 7.0-1', '']);
});

test.each(['initrd.img-7.0-1', 'initramfs-7.0-1.img'])('dracut rebuilds %s', (image) => {
  install(image, { lsinitrd: '/bin/cat "$1"', dracut: 'echo "$3" >"$2"' });
  refresh('usb_storage');
  expect(readFileSync(join(dir, image), 'utf8')).toBe('7.0-1\n');
});

test('the image survives a failure of dracut', () => {
  install('initrd.img-7.0-1', { lsinitrd: '/bin/cat "$1"', dracut: 'rm -f "$2"; exit 1' });
  expect(() => refresh('usb_storage')).toThrow();
  expect(readFileSync(join(dir, 'initrd.img-7.0-1'), 'utf8')).toBe(CONTENTS);
});
