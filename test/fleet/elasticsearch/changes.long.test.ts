import { editedInstallation, failedWith, WITHOUT_WARNINGS } from '../harness/edited-installation.ts';
import { out, until } from '../harness/fleet.ts';
import { request, subject } from '../transitions/subjects/elasticsearch.ts';

const snapshots = { repositories: { backups: { type: 'local' } } };
const { server, run } = editedInstallation('elasticsearch', {
  ...subject,
  required: { ...subject.required, snapshots },
});

test('a plan reports a setting that the cluster overrides, and an index that differs', async () => {
  const override = (value: number | null) =>
    request(server(), 'PUT', '_cluster/settings', { persistent: { 'search.max_buckets': value } });
  await override(7);
  const { output } = await run('plan');
  await override(null);
  expect(output).toMatch(/search\.max_buckets is not in effect: it is "7".*persistent/);
  const properties = { 'user.name': { type: 'keyword', store: false }, title: { type: 'text' } };
  await request(server(), 'PUT', 'items/_mapping', { properties });
  const mappings = JSON.stringify({ properties: { ...properties, title: { type: 'text', analyzer: 'simple' } } });
  expect((await run('plan', { '"items": {': `shards: 2, mappings: ${mappings},` })).output).toContain(
    'not in effect: number_of_shards is 1, not 2; mappings.title.analyzer is unset, not simple [setting_not_in_effect]',
  );
});

test('the data and the backups stay usable after the account gets another ID', async () => {
  await subject.write(server(), 1);
  await server().controller('backup', 'elasticsearch', '-y');
  const reassign =
    'systemctl stop elasticsearch; id=$(id -u elasticsearch); userdel elasticsearch; useradd -r -u $id other';
  await out(server().host, 'sh', '-ec', reassign);
  expect(await run('apply')).toEqual(WITHOUT_WARNINGS);
  await subject.write(server(), 2);
  expect(await subject.read?.(server())).toEqual([1, 2]);
  await server().controller('backup', 'elasticsearch', '-y');
}, 600_000);

test('a setting that crashes the server is undone', async () => {
  const outcome = await run('apply', { 'threshold_enabled": false,': "'no.such.setting': 1," });
  expect(outcome).toEqual(failedWith(/unknown setting \[no\.such\.setting\]/));
  expect(await server().host.readFile('/etc/elasticsearch/elasticsearch.yml')).not.toContain('no.such');
  await until('the server is back', () => subject.write(server(), 3).then(() => true));
}, 600_000);
