import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { until } from '../../packages/controller/src/testing/controller.ts';
import { Environments, STAGING } from '../access/environments.ts';
import { installFromCondaForge } from './tools.ts';

/** The labels that each scrape passes to the exporter, as query parameters. */
const REPORTED = {
  job: 'job',
  host: '__meta_rolecall_host',
  address: '__address__',
  match: '__meta_rolecall_match',
  rack: '__meta_rolecall_label_rack_row',
};

const opened = new AsyncDisposableStack();
const scrapes = new Set<string>();
let fleet: Environments;

const exporter = createServer((request, response) => {
  const query = new URLSearchParams(request.url?.split('?')[1]);
  scrapes.add(
    Object.keys(REPORTED)
      .flatMap((name) => query.get(name) ?? [])
      .join(' '),
  );
  response.writeHead(200, { 'content-type': 'text/plain; version=0.0.4' }).end();
});

const job = (name: string, token: string, where: string): object => ({
  job_name: name,
  http_sd_configs: [
    {
      url: `${fleet.controller.url}/prometheus-targets?${new URLSearchParams({ port: '9100', where })}`,
      refresh_interval: '1s',
      // This release has no default for `type` in service discovery.
      authorization: { type: 'Bearer', credentials: token },
      tls_config: { ca_file: join(fleet.controller.data, 'ca/ca.crt') },
    },
  ],
  relabel_configs: [
    ...Object.entries(REPORTED).map(([name, label]) => ({ source_labels: [label], target_label: `__param_${name}` })),
    { source_labels: ['__meta_rolecall_host'], target_label: 'instance' },
    // The simulated hosts do not own their addresses, so every scrape goes to the local exporter.
    { target_label: '__address__', replacement: `127.0.0.1:${(exporter.address() as AddressInfo).port}` },
  ],
});

beforeAll(async () => {
  const program = join(installFromCondaForge('prometheus', '2.34.0'), 'prometheus');
  fleet = opened.adopt(await Environments.open(), (open) => open.close());
  await once(opened.use(exporter).listen(0, '127.0.0.1'), 'listening');
  const viewer = await fleet.token('prometheus', { access: 'view' });
  const limited = await fleet.token('limited', { access: 'view', where: STAGING });
  const jobs = [
    job('all', viewer, 'cpu.count > 0'),
    job('limited', limited, 'cpu.count > 0'),
    job('racked', viewer, 'label.rack-row = b'),
  ];
  const cwd = fleet.controller.folder;
  writeFileSync(
    join(cwd, 'prometheus.yml'),
    JSON.stringify({ global: { scrape_interval: '1s' }, scrape_configs: jobs }),
  );
  const args = ['--web.listen-address=127.0.0.1:0', '--storage.tsdb.path=samples', '--log.level=error'];
  const prometheus = spawn(program, args, { cwd, env: {}, stdio: ['ignore', 'ignore', 'inherit'] });
  const exited = once(prometheus, 'exit');
  opened.defer(async () => {
    prometheus.kill('SIGKILL');
    await exited;
  });
}, 900_000);
afterAll(() => opened.disposeAsync());

test('Prometheus scrapes the hosts that match or may match, within the limits of its token, and follows changes', async () => {
  const scraped = (lines: readonly string[]) => until(() => lines.every((line) => scrapes.has(line)), lines.join(', '));
  const initial = [
    'all prod-1 10.0.0.2:9100 true',
    'all prod-spare prod-spare:9100 unknown',
    'all staging-1 10.0.0.1:9100 true',
    'limited staging-1 10.0.0.1:9100 true',
  ];
  await scraped(initial);
  await fleet.call('hosts.label', { host: 'prod-1', set: { 'rack-row': 'b' }, remove: [] });
  const added = ['all prod-1 10.0.0.2:9100 true b', 'racked prod-1 10.0.0.2:9100 true b'];
  await scraped(added);
  expect([...scrapes].sort()).toEqual([...initial, ...added].sort());
});
