import { apply, outputOf, succeed, textOf, tryToApply } from '../harness/commands.ts';
import { attempt, type EtcdFleet, HOSTS, startEtcdFleet, voters } from '../harness/etcd/fleet.ts';
import { enrol, out, until } from '../harness/fleet.ts';

/**
 * Tests three members against lost disks, power cuts and a full quota. The tests run in order and share one cluster.
 */
const MEMBER = '/usr/local/lib/rolecall/etcd-member';
const SMALL = ["quota: '2GiB'", "quota: '16MiB'"] as const;
const KEYS = 20;
const TIMEOUT_MS = 600_000;
const CURL =
  'curl -sf --fail-early --cacert /etc/etcd/tls/ca.crt --cert /etc/etcd/tls/client.crt --key /etc/etcd/tls/client.key';

let etcd: EtcdFleet;
let site: ReturnType<EtcdFleet['site']>;

const shell = (host: string, script: string) => out(etcd.fleet.host(host), 'sh', '-ec', script);
const run = (...args: readonly string[]) => attempt(etcd, ...args);
const pids = (hosts: readonly string[] = HOSTS) =>
  Promise.all(hosts.map((host) => shell(host, 'systemctl show --property=MainPID --value etcd')));
const journalHas = (host: string, text: string) =>
  until(
    `the journal of ${host} has "${text}"`,
    async () => (await shell(host, 'journalctl -u etcd')).includes(text),
    60_000,
  );
const connected = (count: number) =>
  until(`${count} hosts are connected`, async () => {
    const { hosts } = JSON.parse((await etcd.fleet.cli(['hosts', '--json'])).stdout) as {
      hosts: { linked: boolean }[];
    };
    return hosts.filter(({ linked }) => linked).length === count;
  });

async function expectAllKeys(hosts: readonly string[] = HOSTS): Promise<void> {
  for (const host of hosts) {
    const count = () => etcd.etcdctl(host, 'get', 'kept/', '--prefix', '--count-only', '-w', 'fields');
    await until(`${host} answers`, async () => (await count()) !== '', 60_000);
    expect(await count()).toContain(`"Count" : ${KEYS}\n`);
  }
}

beforeAll(async () => {
  etcd = await startEtcdFleet();
  site = etcd.site(SMALL);
  await apply(etcd.fleet, site.path);
  for (let i = 0; i < KEYS; i++) await etcd.etcdctl('kv-1', 'put', `kept/${i}`, 'value');
}, 1_800_000);

afterAll(async () => {
  site?.[Symbol.dispose]();
  await etcd?.fleet.remove();
}, 120_000);

test(
  'members without a start guard gain it without a restart',
  async () => {
    const before = await pids();
    const removal = `systemctl disable --now rolecall-guard-etcd
    rm -r /usr/local/sbin/rolecall-guard-etcd /var/lib/rolecall-guard /var/lib/etcd/.rolecall-member
    rm /etc/systemd/system/etcd.service.d/* /etc/systemd/system/etcd-assist-start.service
    systemctl daemon-reload`;
    await Promise.all(HOSTS.map((host) => shell(host, removal)));
    await apply(etcd.fleet, site.path);
    expect(await pids()).toEqual(before);
    for (const host of HOSTS) expect(await shell(host, 'cat /var/lib/rolecall-guard/etcd')).toMatch(/^member /);
  },
  TIMEOUT_MS,
);

test(
  'a member with an old log stays down, and replace brings it back into an idle cluster',
  async () => {
    // The start guard is reset below, because it would not notice an image of the whole host.
    await shell(
      'kv-2',
      `${MEMBER} step-down; systemctl stop etcd; cp -a /var/lib/etcd/member /root/old; systemctl start etcd`,
    );
    // With more than 5,000 entries, a new member gets a snapshot instead of the log.
    await shell(
      'kv-1',
      `${CURL} --parallel -d '{"key":"YQ=="}' 'https://127.0.0.1:2379/v3/kv/put?n=[1-5500]' >/dev/null`,
    );
    await shell(
      'kv-2',
      'systemctl stop etcd; rm -r /var/lib/etcd/member; mv /root/old /var/lib/etcd/member; rolecall-guard-etcd reset; systemctl start --no-block etcd',
    );
    await journalHas('kv-2', 'the cluster rejected the data');
    expect(await run('plan', site.path)).toEqual([4, expect.stringContaining('controller replace etcd@kv-2')]);
    await outputOf(etcd.fleet, 'replace', 'etcd@kv-2', '-y');
    expect(await shell('kv-2', 'journalctl -u etcd')).toContain('applied snapshot');
    expect(await shell('kv-2', 'ls /var/lib/etcd')).toContain('no-member-');
  },
  TIMEOUT_MS,
);

test(
  'after a power cut, the new member and one other form a majority by themselves',
  async () => {
    await Promise.all(HOSTS.map((host) => etcd.fleet.host(host).kill()));
    await Promise.all(['kv-1', 'kv-2'].map((host) => etcd.fleet.host(host).start()));
    await expectAllKeys(['kv-1', 'kv-2']);
  },
  TIMEOUT_MS,
);

test(
  'with one host off, an apply that is limited to the others restarts none of them',
  async () => {
    await connected(2);
    const before = await pids(['kv-1', 'kv-2']);
    using changed = etcd.site(["quota: '2GiB'", "quota: '32MiB'"]);
    const done = await tryToApply(etcd.fleet, changed.path, '--limit', 'all:!kv-3');
    const after = await pids(['kv-1', 'kv-2']);
    await etcd.fleet.host('kv-3').start();
    await connected(3);
    expect({ after, output: textOf(done) }).toEqual({ after: before, output: expect.stringContaining('kv-3') });
    expect(done.exitCode).not.toBe(0);
    await expectAllKeys();
  },
  TIMEOUT_MS,
);

test(
  'the bootstrap node stays down with an old data disk, and rejoins with the suggested command',
  async () => {
    await shell(
      'kv-1',
      `${MEMBER} step-down; systemctl stop etcd; cp -a /var/lib/etcd /root/old; systemctl start etcd`,
    );
    await shell(
      'kv-1',
      'systemctl stop etcd; rm -r /var/lib/etcd; mv /root/old /var/lib/etcd; systemctl start --no-block etcd',
    );
    await journalHas('kv-1', 'is an older copy');
    expect((await run('doctor'))[1]).toContain(`on kv-1: ${MEMBER} rejoin`);
    await outputOf(etcd.fleet, 'backup', 'etcd', '-y');
    await shell('kv-1', `${MEMBER} rejoin`);
    expect(await voters(etcd, 'kv-1')).toEqual(HOSTS);
    await expectAllKeys();
    expect(await apply(etcd.fleet, site.path)).not.toContain('changed=');
  },
  TIMEOUT_MS,
);

test(
  'under a NOSPACE alarm, backups work, no member counts as lost, and one defragmentation ends it',
  async () => {
    const put = (i: number) => ({ requestPut: { key: btoa(`small/${i}`), value: btoa('x'.repeat(200)) } });
    await etcd.fleet
      .host('kv-1')
      .writeFile('/root/txn', JSON.stringify({ success: Array.from({ length: 128 }, (_, i) => put(i)) }));
    await shell('kv-1', `! ${CURL} -d @/root/txn 'https://127.0.0.1:2379/v3/kv/txn?n=[1-9000]' >/dev/null`);
    expect(await etcd.etcdctl('kv-1', 'alarm', 'list')).toContain('NOSPACE');
    expect(await run('replace', 'etcd@kv-2', '--check')).toEqual([1, expect.stringContaining('move it instead')]);
    await outputOf(etcd.fleet, 'backup', 'etcd', '-y');
    await shell('kv-3', 'systemctl start etcd-defragment || { journalctl -u etcd-defragment; exit 1; }');
    for (const host of HOSTS) expect(await etcd.etcdctl(host, 'put', 'after', '1')).toContain('OK');
    expect(await etcd.etcdctl('kv-1', 'alarm', 'list')).toBe('');
  },
  TIMEOUT_MS,
);

test(
  'a corrected apply repairs a cluster in which no member can start',
  async () => {
    const breakIt = `sed -i 's/^election-timeout:.*/election-timeout: 1/' /etc/etcd/etcd.yaml; systemctl restart --no-block etcd`;
    await Promise.all(HOSTS.map((host) => shell(host, breakIt)));
    for (const host of HOSTS) await journalHas(host, 'should be at least as 5 times');
    await apply(etcd.fleet, site.path);
    await expectAllKeys();
  },
  TIMEOUT_MS,
);

test(
  'blank disks on all hosts do not bootstrap a cluster, and the backup taken under the alarm restores it',
  async () => {
    await Promise.all(HOSTS.map((host) => shell(host, 'systemctl stop etcd; find /var/lib/etcd -mindepth 1 -delete')));
    for (const host of HOSTS) await shell(host, 'systemctl start --no-block etcd');
    for (const host of HOSTS) await journalHas(host, 'and it is gone');
    const refused = await tryToApply(etcd.fleet, site.path);
    expect([refused.exitCode, textOf(refused)]).toEqual([
      1,
      expect.stringMatching(/has no data on kv-1, kv-2, kv-3.*controller restore/),
    ]);
    const restore = ['restore', 'etcd', '--from', 'etcd.db', '-y'];
    expect(await run(...restore)).toEqual([4, expect.stringContaining('Raise `quota`, and restore again.')]);
    site[Symbol.dispose]();
    site = etcd.site(["quota: '2GiB'", "quota: '32MiB'"]);
    expect(await outputOf(etcd.fleet, ...restore, '--site', site.path)).toContain(
      "3 of 3 members match the snapshot's hash",
    );
    await expectAllKeys();
    await shell('kv-1', 'systemctl start etcd-defragment || { journalctl -u etcd-defragment; exit 1; }');
    expect(await etcd.etcdctl('kv-2', 'put', 'after', '2')).toContain('OK');
    expect(await apply(etcd.fleet, site.path)).not.toContain('changed=');
  },
  TIMEOUT_MS,
);

test(
  'an apply brings back a cluster whose hosts were all reinstalled, and kept their data',
  async () => {
    for (const name of HOSTS) {
      const host = etcd.fleet.host(name);
      const disk = await shell(
        name,
        'systemctl stop etcd; tar -C /var/lib --owner=:4321 --numeric-owner -cz etcd | base64',
      );
      await host.stop();
      await host.rebuild();
      await succeed(etcd.fleet, ['hosts', 'revoke', name]);
      await enrol(etcd.fleet.controller, host);
      await host.writeFile('/root/disk', disk);
      await shell(name, 'base64 -d /root/disk | tar -C /var/lib -xz');
    }
    await apply(etcd.fleet, site.path);
    await expectAllKeys();
    expect(await apply(etcd.fleet, site.path)).not.toContain('changed=');
  },
  TIMEOUT_MS,
);
