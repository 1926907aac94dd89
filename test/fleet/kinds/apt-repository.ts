import type { LabHost } from '../../lab/lab.ts';
import { type KindsHost, resource } from './kinds-host.ts';

/** Builds a flat repository with one package, signed with a key generated on the host. */
const MAKE = `set -e; export GNUPGHOME=/root/gnupg; mkdir -m 700 $GNUPGHOME; mkdir -p /srv/signed /srv/tiny/DEBIAN
for name in right wrong; do gpg --batch -q --passphrase '' --quick-gen-key $name ed25519 sign 1y; gpg --batch -q --armor --export $name >/srv/$name.asc; done
printf 'Package: tiny-signed\\nVersion: 1.0\\nArchitecture: all\\nMaintainer: a test\\nDescription: none\\n' >/srv/tiny/DEBIAN/control
cd /srv/signed; dpkg-deb -b /srv/tiny tiny-signed_1.0_all.deb >/dev/null
{ dpkg-deb -f tiny-signed_1.0_all.deb
  printf 'Filename: ./tiny-signed_1.0_all.deb\\nSize: %s\\nSHA256: %s\\n\\n' $(stat -c %s *.deb) $(sha256sum *.deb | cut -d' ' -f1); } >Packages
printf 'Date: %s\\nSHA256:\\n %s %s Packages\\n' "$(date -Ru)" $(sha256sum Packages | cut -d' ' -f1) $(stat -c %s Packages) >Release
gpg --batch -q -u right --clearsign -o InRelease Release; rm Release`;

/**
 * Creates the repository at /srv/signed with the package tiny-signed, and returns its public key. An unrelated key is
 * written to /srv/wrong.asc.
 */
export async function makeSignedRepository(host: LabHost): Promise<string> {
  await host.writeFile('/srv/make-repository', MAKE);
  const { exitCode, stderr } = await host.exec(['sh', '/srv/make-repository']);
  if (exitCode !== 0) throw new Error(stderr);
  return (await host.exec(['cat', '/srv/right.asc'])).stdout.trim();
}

/** Defines the tests for apt repositories, which are added only if signed with their key. */
export function aptRepositoryClaims(getHost: () => KindsHost): void {
  const repository = async (more: object = {}) =>
    resource('aptRepository', {
      name: 'signed',
      uris: ['file:/srv/signed'],
      suites: ['./'],
      key: await getHost().sh('cat /srv/right.asc'),
      ...more,
    });

  beforeAll(() => makeSignedRepository(getHost().host));

  test('rejects a repository signed with another key and leaves no files behind', async () => {
    const wrong = await repository({ key: await getHost().sh('cat /srv/wrong.asc') });
    const { fault } = await getHost().apply(wrong);
    expect(fault).toMatchObject({ code: 'command_failed' });
    expect(fault?.message).toContain('the repository signed was not added');
    expect(
      await getHost().sh('ls /etc/apt/sources.list.d /etc/apt/keyrings | grep signed; ls /etc/apt | grep rolecall'),
    ).toBe('');
  });

  test('adds a correctly signed repository whose packages are immediately installable', async () => {
    const tamper = 'echo "Types: deb" >/etc/apt/sources.list.d/signed.sources; chmod 600 /etc/apt/keyrings/signed.asc';
    const found = await getHost().settles([await repository()], tamper);
    expect(found).toEqual([
      'aptRepository:signed sources: text',
      expect.stringContaining('access: "root:root 0644, root:root 0600"'),
    ]);
    expect((await getHost().apply(resource('package', { name: 'tiny-signed' }))).outcome).toBe('changed');
    expect(await getHost().sh('dpkg-query -W tiny-signed')).toBe('tiny-signed\t1.0');
  });

  test('rejects a repository that conflicts with another source, and apt still works', async () => {
    await getHost().sh(
      'gpg --dearmor </srv/right.asc >/usr/share/keyrings/maker.gpg; rm -f /etc/apt/sources.list.d/signed.sources; echo "deb [signed-by=/usr/share/keyrings/maker.gpg] file:///srv/signed ./" >/etc/apt/sources.list.d/maker.list',
    );
    expect((await getHost().apply(await repository())).fault).toMatchObject({
      code: 'sources_contradict',
      message: expect.stringContaining('/etc/apt/sources.list.d/maker.list'),
    });
    expect(
      await getHost().sh('apt-get -q indextargets >/dev/null && echo works; rm /etc/apt/sources.list.d/maker.list'),
    ).toBe('works');
  });

  test('accepts the key as a file', async () => {
    const byFile = await repository({ name: 'by-file', key: undefined, keyFile: '/srv/right.asc' });
    expect((await getHost().apply(byFile)).outcome).toBe('changed');
    await getHost().isSettled([byFile]);
    await getHost().sh('rm /etc/apt/sources.list.d/by-file.sources');
  });

  test("a plan shows the key's fingerprint and expiry date", async () => {
    const { changes } = await getHost().plan(await repository({ name: 'shown' }));
    expect(JSON.stringify(changes)).toMatch(/[0-9A-F]{40}, expires \d{4}-\d\d-\d\d/);
  });
}
