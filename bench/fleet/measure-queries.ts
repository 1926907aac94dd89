import { statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { samplesOf } from '../samples.ts';
import type { Fleet } from './fleet.ts';
import { type Metric, seconds } from './metrics-table.ts';

const RUNS = 5;

/** Read-only commands that an operator would run. */
const QUERIES: Readonly<Record<string, readonly string[]>> = {
  hosts: ['hosts'],
  'query cve.CVE-2026-1000 = fix-available': ['query', 'cve.CVE-2026-1000 = fix-available'],
  'query os.codename = bookworm': ['query', 'os.codename = bookworm', '--select', 'cpu.count'],
  'query package.openssl < 3.0.50': ['query', 'package.openssl < 3.0.50', '--select', 'package.openssl'],
  'query any(ports, port = 443)': ['query', 'any(ports, port = 443)', '--count'],
  'query reboot.required = true': ['query', 'reboot.required = true'],
  'query * --live unit ssh.service --timeout 1s': ['query', '*', '--live', 'unit', 'ssh.service', '--timeout', '1s'],
  'query host ~ "*"': ['query', 'host ~ "*"', '--select', 'mem.total'],
};

/** Measures the end-to-end time of commands that query all hosts. */
export async function measureQueries({ controller, folder, hosts, say }: Fleet): Promise<readonly Metric[]> {
  const ranges = [{ type: 'ECOSYSTEM', events: [{ introduced: '0' }, { fixed: '3.0.50' }] }];
  const affected = ['Debian:12', 'Debian:13'].map((ecosystem) => ({ package: { ecosystem, name: 'openssl' }, ranges }));
  const advisories = join(folder, 'osv.json');
  writeFileSync(advisories, JSON.stringify({ id: 'CVE-2026-1000', modified: new Date(), affected }));
  await controller.run(['vulnerabilities', 'import', advisories]);
  const metrics: Metric[] = [];
  for (const [what, args] of Object.entries(QUERIES)) {
    say(`${hosts} hosts: ${what}`);
    const times: number[] = [];
    for (let i = 0; i < RUNS; i++) {
      const ran = await controller.run(args);
      // Some simulated hosts ignore live queries on purpose.
      if (ran.code !== 0 && !args.includes('--live')) throw new Error(`${what} exited with ${ran.code}: ${ran.said}`);
      times.push(ran.seconds * 1_000);
    }
    say(`${hosts} hosts: ${times.map(seconds).join(', ')}`);
    const { median, max } = samplesOf(times);
    metrics.push({ what: `\`${what}\``, measured: `${seconds(median)} (max ${seconds(max)})` });
  }
  const store = statSync(join(folder, 'data/store.db')).size;
  return [...metrics, { what: 'store size', measured: `${Math.round(store / 2 ** 20)} MiB` }];
}
