import { defineRole, defineSite, z } from '@rolecall/roles';
import { evaluate } from '@rolecall/roles/testing';
import * as fc from 'fast-check';
import { prometheus } from './role.ts';
import { targetsByJob } from './targets.ts';

const target = (job: string, address: string, port = 9100) => ({ metrics: { job, address, port } });
const source = defineRole({
  name: 'source',
  params: z.object({}),
  resources: () => [],
  outputs: ({ host }) => ({ extra: 1, metrics: { job: 'node', address: host.address, port: 9100 } }),
});
const call = evaluate(
  defineSite({
    name: 'test',
    hosts: { mon: {} },
    use: () => void prometheus.on(['mon'], { scrape: [source.on(['mon']).outputs] }),
  }),
);
const peers = [{ name: 'mon', address: '10.0.0.1', labels: {}, facts: {} }];
const scrape = [
  [target('redis', '10.0.0.2', 9121)],
  [target('node', '10.0.0.1'), target('node', '10.0.0.2'), { metrics: null }],
];
const paramsOf = (params: object) =>
  call({ call: 'params', use: 'prometheus', params: { scrape, ...params } as never }) as Record<string, never>;
const on = { use: 'prometheus', host: 'mon', peers, record: null, decided: {}, params: paramsOf({}) };

interface Declared {
  readonly kind: string;
  readonly key: string;
  readonly params: Readonly<Record<string, string>>;
}

/** The host's existing settings, configuration and custom units. */
interface ExistingSetup {
  readonly args?: string;
  readonly config?: string;
  readonly mode?: number;
  readonly units?: string;
  readonly shipped?: true;
}
const file = (content: string | undefined, mode = 0o644) =>
  content === undefined
    ? { is: 'absent' as const, reason: 'there is none' }
    : { is: 'value' as const, value: { size: content.length, mode, content } };

/** Returns the parameters of the declared resources, keyed by resource key. */
function written(params: object, existing: ExistingSetup): Readonly<Record<string, Readonly<Record<string, string>>>> {
  const given = { ...on, params: paramsOf(params) };
  const answers = {
    settings: { mon: file(existing.args) },
    config: { mon: file(existing.config, existing.mode) },
    shipped: { mon: { is: 'value' as const, value: { exitCode: existing.shipped ? 0 : 1, stdout: '', stderr: '' } } },
    start: { mon: { is: 'value' as const, value: { exitCode: 1, stdout: existing.units ?? '', stderr: '' } } },
  };
  const { host: _, ...cluster } = given;
  const decided = call({ call: 'decide', ...cluster, answers } as never);
  const declared = call({ call: 'resources', ...given, decided } as never) as unknown as readonly Declared[];
  return Object.fromEntries(declared.map(({ key, params }) => [key, params]));
}
const CONFIG = '/etc/prometheus/prometheus.yml';
const SETTINGS = '/etc/default/prometheus';

describe('prometheus role', () => {
  test('groups the targets of all roles by job', () => {
    const declared = call({ call: 'resources', ...on }) as unknown as readonly Declared[];
    expect(declared.find(({ key }) => key === '/etc/prometheus/prometheus.yml')?.params).toMatchObject({
      validate: ['promtool', 'check', 'config', '{}'],
      content: [
        '# Written whole by Rolecall: changes made here do not stay.',
        'global:',
        '  scrape_interval: 15s',
        '  evaluation_interval: 15s',
        'scrape_configs:',
        '  - {"job_name":"prometheus","static_configs":[{"targets":["127.0.0.1:9090"]}]}',
        '  - {"job_name":"node","static_configs":[{"targets":["10.0.0.1:9100","10.0.0.2:9100"]}]}',
        '  - {"job_name":"redis","static_configs":[{"targets":["10.0.0.2:9121"]}]}',
        '',
      ].join('\n'),
    });
  });

  test('reloads for new targets and restarts for new settings', () => {
    const declared = call({ call: 'resources', ...on }) as unknown as readonly Declared[];
    expect(declared.find(({ key }) => key === 'prometheus')?.params).toBeDefined();
    expect(declared.findLast(({ key }) => key === 'prometheus')?.params).toMatchObject({
      reloadOn: ['file:/etc/prometheus/prometheus.yml'],
      restartOn: ['file:/etc/default/prometheus'],
    });
  });

  test.each([
    ['tried 4', { holds: true, why: '' }],
    ['tried 3', { holds: false, why: '3 of 4 targets have been scraped' }],
    ['', { holds: false, why: '0 of 4 targets have been scraped' }],
    [
      'down redis 10.0.0.2:9121\ntried 4',
      { holds: true, why: 'could not scrape redis 10.0.0.2:9121 [code: scrape_target_down]' },
    ],
    ['former', { holds: false, why: 'it has not reloaded its configuration yet' }],
  ])('checks from %j whether all 4 targets were scraped', (stdout, judged) => {
    const answer = { is: 'value' as const, value: { exitCode: 0, stdout: `${stdout}\n`, stderr: '' } };
    expect(call({ call: 'judge', ...on, probe: 'clusterProbe', answer })).toEqual(judged);
  });

  test.each([
    [0, '', { holds: true, why: '' }],
    [
      1,
      '{"data":{"min":0,"max":120,"current":40}}',
      { holds: false, why: 'it is replaying its write-ahead log: segment 40 of 120', done: 40 },
    ],
    [1, '{"data":{"min":0,"max":0,"current":0}}', { holds: false, why: 'it is not ready' }],
  ])('reports readiness and WAL replay progress (%i, %j)', (exitCode, stdout, judged) => {
    const answer = { is: 'value' as const, value: { exitCode, stdout, stderr: '' } };
    expect(call({ call: 'judge', ...on, probe: 'probe', answer })).toEqual(judged);
  });

  describe('before the first scrape', () => {
    const directOf = (params: object, more: object = {}) =>
      (call({ call: 'clusterProbe', ...on, params: paramsOf(params), ...more }) as { argv: string[] }).argv.slice(5);

    test('tests its targets directly', () => {
      expect(directOf({ settings: { global: { external_labels: { site: 'a' } } } })).toEqual([
        'prometheus=http://127.0.0.1:9090/metrics',
        'node=http://10.0.0.1:9100/metrics',
        'node=http://10.0.0.2:9100/metrics',
        'redis=http://10.0.0.2:9121/metrics',
      ]);
    });

    test.each([
      ['TLS', { jobs: [{ job_name: 'node', scheme: 'https' }] }],
      ['credentials', { jobs: [{ job_name: 'shop', basic_auth: { username: 'a' } }] }],
      ['jobs in other files', { settings: { scrape_config_files: ['/etc/prometheus/jobs.yml'] } }],
      ['a limit', { settings: { global: { sample_limit: 10 } } }],
      ['a short timeout', { interval: '1s' }],
      ['many targets', { scrape: [Array.from({ length: 50 }, (_, index) => target('node', `10.0.1.${index}`))] }],
    ])('awaits a scrape if the site has %s', (_, params) => {
      expect(directOf(params)).toEqual([]);
    });

    test('awaits a scrape before another running server may restart', () => {
      const pair = [...peers, { ...peers[0], name: 'mon-2' }];
      expect(directOf({}, { peers: pair, record: { founder: 'mon', formed: true } })).toEqual([]);
    });
  });

  test('merges role targets into a site job of the same name', () => {
    const jobs = [{ job_name: 'redis', scrape_interval: '1m' }];
    const others = [[target('prometheus', '10.0.0.9', 9090)]];
    const { content } = written({ scrape: [...scrape, ...others], jobs }, {})[CONFIG] ?? {};
    expect(content).toContain(
      '- {"job_name":"prometheus","static_configs":[{"targets":["127.0.0.1:9090","10.0.0.9:9090"]}]}',
    );
    expect(content).toContain(
      '- {"job_name":"redis","scrape_interval":"1m","static_configs":[{"targets":["10.0.0.2:9121"]}]}',
    );
    expect(content?.match(/"job_name":"redis"/g)).toHaveLength(1);
    const own = [{ job_name: 'prometheus', file_sd_configs: [{ files: ['/etc/prometheus/own.yml'] }] }];
    expect(written({ jobs: own }, {})[CONFIG]?.content).not.toContain('127.0.0.1:9090');
  });

  test('writes validated rule files and configures Alertmanagers', () => {
    const rules = { disks: [{ name: 'disks', rules: [{ alert: 'Full', expr: 'up == 0' }] }] };
    const files = written({ rules, alertmanagers: [{ address: 'fd00::1' }] }, {});
    expect(files['/etc/prometheus/rules-of-rolecall/disks.yml']?.validate).toContain('promtool');
    expect(files[CONFIG]?.content).toContain('rule_files: ["/etc/prometheus/rules-of-rolecall/disks.yml"]\n');
    expect(files[CONFIG]?.content).toContain('"targets":["[fd00::1]:9093"]');
    expect(files.prometheus?.reloadOn).toContain('file:/etc/prometheus/rules-of-rolecall/disks.yml');
  });

  test('writes fractional seconds as milliseconds', () => {
    expect(written({ interval: '1500ms' }, {})[CONFIG]?.content).toContain('scrape_interval: 1500ms\n');
  });

  test('rejects a target without a port and reports its path', () => {
    const invalid = { scrape: [[{ metrics: { job: 'x', address: 'a' } }]] };
    expect(() => call({ call: 'params', use: 'prometheus', params: invalid })).toThrow(/scrape\.0\.0\.metrics\.port/);
  });

  test('sorts and deduplicates targets', async () => {
    const any = fc.array(
      fc.record({
        metrics: fc.record({ job: fc.constantFrom('a', 'b'), address: fc.ipV4(), port: fc.constantFrom(1, 2) }),
      }),
    );
    await fc.assert(
      fc.property(any, (targets) => {
        const places = [...targetsByJob([targets, targets])];
        expect([...targetsByJob([targets.toReversed()])]).toEqual(places);
        for (const [, list] of places) expect(new Set(list).size).toBe(list.length);
      }),
    );
  });
});

describe('an existing Prometheus', () => {
  const kept = 'ARGS="--storage.tsdb.retention.time=400d --storage.tsdb.path=/srv/figures"\n';

  test('keeps its retention, data directory and port unless the site overrides them', () => {
    expect(written({}, { args: kept })[SETTINGS]?.content).toBe(kept);
    expect(written({ port: 9191, retention: '500d' }, { args: kept })[SETTINGS]?.content).toBe(
      'ARGS="--storage.tsdb.retention.time=43200000s --storage.tsdb.path=/srv/figures --web.listen-address=:9191"\n',
    );
    expect(written({}, { args: kept })['prometheus.service.d/rolecall.conf']?.content).toContain(
      'RequiresMountsFor=/srv/figures\n',
    );
  });

  test('requires deleteOlder to shorten its retention', () => {
    const others = { args: kept, config: 'scrape_configs: []\n' };
    expect(() => written({ retention: '30d' }, others)).toThrow(/mon keeps metrics for 400 days.*deleteOlder/);
    expect(() => written({ retention: '7d' }, { ...others, args: 'ARGS=""\n' })).toThrow(/metrics for 15 days/);
    const limited = { ...others, args: 'ARGS="--storage.tsdb.retention.size=9GB"\n' };
    expect(() => written({ retention: '900d' }, limited)).toThrow(/metrics indefinitely/);
    expect(written({ retention: '7d' }, {})[SETTINGS]?.content).toContain('=604800s');
    const confirmed = written({ retention: '30d', deleteOlder: true }, others);
    expect(confirmed[SETTINGS]?.content).toContain('--storage.tsdb.retention.time=2592000s ');
    const ours = { args: kept, config: '# Written whole by Rolecall: changes made here do not stay.\n' };
    expect(written({ retention: '30d' }, ours)[SETTINGS]?.content).toContain('=2592000s ');
  });

  const byHand = 'scrape_configs:\n  - job_name: shop\n    static_configs: [{targets: ["a:1"]}]\nremote_write: []\n';
  test.each<[string, ExistingSetup, RegExp]>([
    [
      'jobs and sections that the site lacks',
      { config: byHand },
      /has the job shop and `remote_write`, which the site/,
    ],
    ['another configuration', { args: 'ARGS="--config.file /srv/p.yml"' }, /reads \/srv\/p.yml, but this role writes/],
    [
      'a unit with its own arguments',
      { units: '/etc/systemd/system/prometheus.service:ExecStart=/opt/prometheus --storage.tsdb.path=/data\n' },
      /^.*prometheus.service on mon overrides how Prometheus starts/,
    ],
  ])('is rejected if it has %s', (_, existing, message) => {
    expect(() => written({}, existing)).toThrow(message);
  });

  test("is adopted if it has the package's default configuration", () => {
    expect(written({}, { config: byHand, shipped: true })[CONFIG]?.content).not.toContain('shop');
  });

  test('is recognized by the first line of a truncated configuration', () => {
    const given = { ...on, params: paramsOf({}) };
    const { host: _, ...cluster } = given;
    const long = (content: string) => ({
      is: 'value' as const,
      value: { size: 300_000, mode: 0o644, content, cut: true },
    });
    const decided = (content: string) =>
      call({ call: 'decide', ...cluster, answers: { settings: { mon: file('') }, config: { mon: long(content) } } });
    expect(decided('# Written whole by Rolecall: changes made here do not stay.\nglobal:')).toMatchObject({
      hosts: { mon: {} },
    });
    expect(() => decided('global:')).toThrow(/written by hand and is too long/);
  });

  test('is adopted if the site covers its configuration, and keeps its file mode', () => {
    const jobs = [{ job_name: 'shop' }];
    const config = written({ jobs, settings: { remote_write: [] } }, { config: byHand, mode: 0o640 })[CONFIG];
    expect(config).toMatchObject({ group: 'prometheus', mode: 0o640 });
  });
});
