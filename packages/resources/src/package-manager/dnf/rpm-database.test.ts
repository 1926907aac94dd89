import { awaitingReboot, parseRpms } from './rpm-database.ts';

const packages = parseRpms(`kernel-core noarch 0:5.14.0-503.14.1.el9_5 200
kernel-core noarch 0:5.14.0-503.el9 50
openssl noarch 1:3.2.2-6.el9 200
openssl noarch 1:3.0.7-1.el9 50
glibc i686 0:2.34-1.el9 50
systemd noarch 0:252-1.el9 999
gpg-pubkey (none) 0:350d275d-6279464b 50
`);

test('lists the newest kernel and the oldest duplicate, without signing keys', () => {
  expect(packages.map(({ name, version, isDuplicated }) => [name, version, isDuplicated])).toEqual([
    ['kernel-core', '5.14.0-503.14.1.el9_5', false],
    ['openssl', '1:3.0.7-1.el9', true],
    ['glibc:i686', '2.34-1.el9', false],
    ['systemd', '252-1.el9', false],
  ]);
});

test('an empty database is an error', () => expect(() => parseRpms('')).toThrow('unexpected list'));

test('only core packages from this boot await a reboot', () =>
  expect(awaitingReboot(packages, 100, 300, [])).toEqual(['kernel-core']));

test('packages from needs-restarting.d await a reboot too', () => {
  const installed = parseRpms('driver noarch 0:1-1 200\nother noarch 0:1-1 200\nold noarch 0:1-1 50\n');
  expect(awaitingReboot(installed, 100, 300, ['# other\ndriver \n', 'old'])).toEqual(['driver']);
});
