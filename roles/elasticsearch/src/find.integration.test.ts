import { spawnSync } from 'node:child_process';
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir, userInfo } from 'node:os';
import { dirname, join } from 'node:path';
import { FLATTEN } from './file-settings.ts';
import { FIND, readFound } from './found.ts';

/** These tests run the script in a real shell, against fake processes, units and HTTP responses. */
let dir: string;
const write = (path: string, text: string): void => {
  mkdirSync(dirname(join(dir, path)), { recursive: true });
  writeFileSync(join(dir, path), text);
};
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'find-'));
  write(
    'bin/curl',
    `#!/bin/sh\nfor word; do :; done\ncase "$word" in\n  http://10.0.0.1:9200/_nodes*) cat ${dir}/node 2>/dev/null || exit 7 ;;\n  http://10.0.0.1:9200/_cluster/state*) cat ${dir}/state ;;\n  http://10.0.0.1:9200/_cluster/health*) echo '{"status":"green"}' ;;\n  *) exit 7 ;;\nesac\n`,
  );
  chmodSync(join(dir, 'bin/curl'), 0o755);
});
afterEach(() => rmSync(dir, { recursive: true }));

function find() {
  const text = FIND.join('\n');
  const script = text.replace(
    /(?<=[ ='])\/(proc|etc|run|usr\/local\/lib\/systemd|usr\/lib\/systemd|lib\/systemd)\//g,
    `${dir}/$1/`,
  );
  const env = { PATH: `${dir}/bin:${process.env.PATH}` };
  const { status, stdout, stderr } = spawnSync(
    'sh',
    ['-c', script, 'find', FLATTEN, '', 'http://127.0.0.1:9200', 'http://10.0.0.1:9200'],
    {
      encoding: 'utf8',
      env,
    },
  );
  expect(stderr).toBe('');
  return readFound({ exitCode: status ?? -1, stdout, stderr });
}
const runs = (id: number, cgroup: string, home: string): void => {
  const args = [
    'java',
    '--module-path',
    `${home}/lib`,
    '-m',
    'org.elasticsearch.server/org.elasticsearch.bootstrap.Elasticsearch',
  ];
  write(`proc/${id}/cmdline`, `${args.join('\0')}\0`);
  write(`proc/${id}/cgroup`, `0::/${cgroup}\n`);
};
const unit = (path: string, start: string): void => write(path, `[Service]\nExecStart=${start}\n`);
const PACKAGED = '/usr/share/elasticsearch/bin/systemd-entrypoint -p /run/elasticsearch.pid --quiet';
const user = userInfo().username;

describe('unmanaged servers', () => {
  test("are not found on an empty host, or if only the role's server runs", () => {
    expect(find()).toBeUndefined();
    runs(7, 'system.slice/elasticsearch.service', '/opt/elasticsearch/8.19.21');
    unit(
      'etc/systemd/system/elasticsearch.service',
      '/opt/elasticsearch/8.19.21/bin/elasticsearch\n# /usr/local/lib/rolecall/elasticsearch-member',
    );
    unit('lib/systemd/system/elasticsearch.service', PACKAGED);
    unit('etc/systemd/system/elasticsearch-exporter.service', '/usr/bin/elasticsearch_exporter --all');
    expect(find()).toBeUndefined();
  });

  test("are found by process, whether under the role's unit, in a container or without a unit", () => {
    unit(
      'etc/systemd/system/elasticsearch.service',
      '/opt/elasticsearch/8.19.21/bin/elasticsearch\n# /usr/local/lib/rolecall/elasticsearch-member',
    );
    runs(7, 'system.slice/elasticsearch.service', '/usr/share/elasticsearch');
    expect(find()).toMatchObject({ runs: [{ user, unit: 'elasticsearch.service' }], rests: [], told: null });
    runs(8, 'system.slice/docker-0a1b.scope', '/usr/share/elasticsearch');
    runs(9, '', '/home/me/elasticsearch');
    expect(
      find()
        ?.runs.map(({ unit }) => unit)
        .sort(),
    ).toEqual(['docker-0a1b.scope', 'elasticsearch.service', 'no unit']);
  });

  test('are found by their unit if they are stopped', () => {
    unit('lib/systemd/system/opensearch.service', '/usr/share/opensearch/bin/systemd-entrypoint -p x');
    unit(
      'etc/systemd/system/search.service',
      '/usr/bin/docker run --name es docker.elastic.co/elasticsearch/elasticsearch:8.19.0',
    );
    expect(find()).toMatchObject({ runs: [], rests: ['opensearch.service', 'search.service'], told: null });
  });

  test('report their configuration directory', () => {
    runs(7, 'system.slice/elasticsearch.service', '/opt/es');
    write('proc/6/cmdline', 'java\0-Des.path.conf=/opt/es/config\0launcher\0');
    expect(find()?.configDirectories).toEqual(['/opt/es/config']);
  });

  test('report the settings in their file, without any value that may be secret', () => {
    runs(7, 'system.slice/elasticsearch.service', '/opt/es');
    write('proc/6/cmdline', `java\0-Des.path.conf=${dir}/conf\0`);
    const lines = [
      '# a.comment: 1',
      'xpack.security.http.ssl:',
      '  enabled: true # on',
      '  keystore.password: hunter2',
      '  certificate_authorities:',
      '  - "a.crt"',
      '  - b.crt',
      'xpack:',
      '  security:',
      "    transport.ssl.supported_protocols: ['TLSv1.2', TLSv1.3]",
      '    authc.realms.ldap.one.bind_password: hunter2',
    ];
    write('conf/elasticsearch.yml', lines.join('\n'));
    expect(find()?.file).toEqual({
      'xpack.security.http.ssl.enabled': 'true',
      'xpack.security.http.ssl.keystore.password': null,
      'xpack.security.http.ssl.certificate_authorities': ['a.crt', 'b.crt'],
      'xpack.security.transport.ssl.supported_protocols': ['TLSv1.2', 'TLSv1.3'],
      'xpack.security.authc.realms.ldap.one.bind_password': null,
    });
  });

  test('are not ruled out by a failed search', () => {
    expect(() => readFound({ exitCode: 137, stdout: '', stderr: '' })).toThrow('exit code 137');
  });

  test('report their cluster and settings', () => {
    runs(7, 'system.slice/elasticsearch.service', '/usr/share/elasticsearch');
    const settings = { 'path.data': '/var/lib/elasticsearch', 'node.roles': ['data', 'master'] };
    const own = { name: 'node-1', version: '8.19.0', transport_address: '10.0.0.1:9300', settings };
    write(
      'node',
      JSON.stringify({ cluster_name: 'old', nodes: { A: { ...own, jvm: { mem: { heap_max_in_bytes: 2 ** 30 } } } } }),
    );
    write('state', JSON.stringify({ cluster_uuid: 'Q', master_node: 'A', nodes: { A: { name: 'node-1' } } }));
    expect(find()?.told).toEqual({
      cluster: 'old',
      id: 'Q',
      name: 'node-1',
      version: '8.19.0',
      transport: '10.0.0.1:9300',
      settings,
      roles: [],
      plugins: [],
      heap: 2 ** 30,
      nodes: ['node-1'],
      master: 'node-1',
      status: 'green',
    });
  });
});
