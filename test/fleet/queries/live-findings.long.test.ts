import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { apiClient } from '../harness/api-client.ts';
import { apply, succeed } from '../harness/commands.ts';
import { type Fleet, out, startFleet, until } from '../harness/fleet.ts';

const CVE = 'CVE-2026-1000';
const EDIT_OVER_SSH = `mkdir -p /root/.ssh; cd /root/.ssh; ssh-keygen -qN '' -t ed25519 -f own; cat own.pub >>authorized_keys
systemctl start ssh
systemd-run ssh -tt -i /root/.ssh/own -o StrictHostKeyChecking=no 127.0.0.1 'echo edited >/etc/watched.conf; sleep 600'`;
let fleet: Fleet;
beforeAll(async () => {
  fleet = await startFleet({ hosts: ['live', 'busy', 'frozen'] });
  await apply(fleet, join(import.meta.dirname, '../sites/immediate-repair.ts'), '--override-window', 'first apply');
}, 600_000);
afterAll(() => fleet?.remove(), 120_000);

const sh = (script: string): Promise<string> => out(fleet.host('live'), 'sh', '-ec', script);
const drift = async () => JSON.parse((await fleet.cli(['drift', '--json'])).stdout).sites[0];

async function importAdvisory(modified: Date): Promise<void> {
  const ecosystem = `Debian:${(await sh('. /etc/os-release; echo $VERSION_ID')).trim()}`;
  const ranges = [{ type: 'ECOSYSTEM', events: [{ introduced: '0' }, { fixed: '1.0-1+deb12u1' }] }];
  const file = join(fleet.controller.data, 'osv.json');
  writeFileSync(
    file,
    JSON.stringify({ id: `DEBIAN-${CVE}`, modified, affected: [{ package: { ecosystem, name: 'demo' }, ranges }] }),
  );
  await succeed(fleet, ['vulnerabilities', 'import', file]);
}

test('repairs files and units three times, and then only reports the edit', async () => {
  for (const edit of ['sed -i s/as/not/ /etc/watched.conf', 'systemctl stop watched', 'rm /etc/watched.conf']) {
    await sh(edit);
    await until(
      `"${edit}" is undone`,
      async () =>
        (await sh('cat /etc/watched.conf && systemctl is-active watched || true')) === 'as declared\nactive\n',
    );
    await until('the repair has finished', async () => (await fleet.cli(['drift'])).exitCode === 0);
  }
  await sh('echo again >/etc/watched.conf');
  await until('the edit is reported', async () => (await drift()).drifted.length > 0);
  expect((await drift()).drifted).toMatchObject([{ changes: ['update file /etc/watched.conf'], edit: { users: [] } }]);
  expect(await sh('cat /etc/watched.conf')).toBe('again\n');
});

test("a service that an operator's command has stopped is started only after that command", async () => {
  const host = fleet.host('busy');
  const script =
    'systemctl stop watched; until [ -e /run/reported ]; do sleep 1; done; sleep 8; ! systemctl is-active watched';
  const command = fleet.cli(['run', 'busy', '--', 'sh', '-c', script], { timeoutMs: 240_000 });
  await until('the edit is reported', async () => (await fleet.cli(['drift', '--limit', 'busy'])).exitCode === 2);
  await out(host, 'touch', '/run/reported');
  expect(await command).toMatchObject({ exitCode: 0 });
  await until(
    'the service is running',
    async () => (await out(host, 'systemctl', 'is-active', 'watched')) === 'active\n',
  );
});

test('a service that is stopped while dpkg is locked is started only afterwards', async () => {
  const host = fleet.host('busy');
  await until(
    'the last repair has finished',
    async () => (await fleet.cli(['drift', '--limit', 'busy'])).exitCode === 0,
  );
  await out(
    host,
    'flock',
    '/var/lib/dpkg/lock-frontend',
    'sh',
    '-c',
    'systemctl stop watched; sleep 8; ! systemctl is-active watched',
  );
  await until(
    'the service is running',
    async () => (await out(host, 'systemctl', 'is-active', 'watched')) === 'active\n',
  );
});

test('an edit during a freeze is reported with the logged-in user, and is not repaired', async () => {
  const host = fleet.host('frozen');
  await out(host, 'sh', '-ec', EDIT_OVER_SSH);
  const held = () => apiClient(fleet.controller).call('sites.held', {});
  await until('the repair is held', async () => (await held()).length > 0);
  expect(await held()).toMatchObject([{ cause: 'repair', why: expect.stringContaining('sale'), needsOperator: false }]);
  expect((await drift()).drifted).toContainEqual(
    expect.objectContaining({ host: 'frozen', edit: expect.objectContaining({ users: ['root'] }) }),
  );
  expect(await out(host, 'cat', '/etc/watched.conf')).toBe('edited\n');
});

test('missing and old advisories are reported as unknown', async () => {
  expect(await fleet.cli(['vulnerabilities'])).toMatchObject({
    exitCode: 4,
    stdout: expect.stringContaining('no advisories'),
  });
  await importAdvisory(new Date('2020-01-01'));
  expect(await fleet.cli(['vulnerabilities', CVE])).toMatchObject({
    exitCode: 4,
    stdout: expect.stringContaining('2020-01-01'),
  });
  expect((await fleet.cli(['query', `not cve.${CVE} exists`])).exitCode).toBe(8);
});

test('patch --cve installs only the fix, and the finding stays until a restart', async () => {
  await sh(readFileSync(join(import.meta.dirname, '../discover/vulnerable-packages.sh'), 'utf8'));
  await importAdvisory(new Date());
  await until('the package is reported', async () => (await fleet.cli(['vulnerabilities'])).stdout.includes(CVE));
  expect((await succeed(fleet, ['query', `cve.${CVE} = fix-available`])).stdout).toContain('live');
  const patched = await fleet.cli(['patch', '--cve', CVE, 'live', '--reboot', 'never', '-y'], {
    timeoutMs: 300_000,
  });
  expect(patched).toMatchObject({ exitCode: 4, stdout: expect.stringContaining('restart-needed') });
  expect(await sh('dpkg-query -W demo-bin other-bin')).toBe('demo-bin\t1.0-1+deb12u1\nother-bin\t1.0-1\n');
  await sh('systemctl restart demo; touch /var/lib/dpkg/status');
  await until('the finding is gone', async () => (await fleet.cli(['vulnerabilities', CVE])).exitCode === 0);
}, 600_000);
