import { HostName } from '@rolecall/protocol';
import { parseTargetsQuery, targetGroup } from './prometheus-targets.ts';

const name = HostName.parse('web-1');

test('selects all hosts by default, and keeps "?" and "=" in an expression', () => {
  expect(parseTargetsQuery('/?port=80')).toEqual({ port: 80, where: '*' });
  expect(parseTargetsQuery('/?port=80&where=host+=+web-?').where).toBe('host = web-?');
});

test.each([
  ['/', 'port: expected a port number'],
  ['/?port=http', 'port: expected a port number'],
  ['/?port=65536', 'port: '],
  ['/?port=80&were=web-1', '"were"'],
  ['/?port=80&where=a&where=b', 'where is given more than once'],
])('refuses %s', (url, message) => {
  expect(() => parseTargetsQuery(url)).toThrow(message);
});

test('puts an IPv6 address in brackets', () => {
  expect(targetGroup({ name, address: 'fd00::1', labels: {} }, 80, false).targets).toEqual(['[fd00::1]:80']);
});

test('keeps the values of labels that Prometheus cannot tell apart', () => {
  const { labels } = targetGroup({ name, address: '', labels: { 'a.b': '2', 'a-b': '1' } }, 80, false);
  expect(labels.__meta_rolecall_label_a_b).toBe('1,2');
});
