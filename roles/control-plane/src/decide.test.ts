import type { Answers } from '@rolecall/roles';
import { decide as decideFor, type Found, readFound } from './decide.ts';

const peers = ['a', 'b', 'c'].map((name) => ({ name, address: `10.0.0.${name}`, labels: {}, facts: {} }));
const answers = (found: Readonly<Record<string, Found | undefined>>): Answers<Found> =>
  Object.fromEntries(
    peers.map(({ name }) => {
      const value = name in found ? found[name] : ({ is: 'nothing' } as const);
      return [name, value === undefined ? { is: 'unknown', reason: 'away' } : { is: 'value', value }];
    }),
  );
const plane = (authority: string): Found => ({ is: 'control plane', authority });
const decide = (...[hosts, record, found]: readonly [typeof peers, Parameters<typeof decideFor>[1], Answers<Found>]) =>
  decideFor(hosts, record, found, { ...FIXED, version: '1.34.4' });
const FIXED = { endpoint: 'kube.internal:6443', pods: '10.244.0.0/16', services: '10.96.0.0/12' };
const formed = { founder: 'a', formed: true };

test('parses the output of found.sh', () => {
  const read = (stdout: string) => readFound({ exitCode: 0, stdout, stderr: '' });
  expect(read('')).toEqual({ is: 'nothing' });
  expect(read('node\nauthority 1a\n')).toEqual({ is: 'node', authority: '1a' });
  expect(read('node\ncontrol-plane\nauthority 1a\n')).toEqual({ is: 'control plane', authority: '1a' });
});

test('bootstraps on the first host only if every host reports that there is no cluster', () => {
  expect(decide(peers, null, answers({}))).toEqual({
    founder: 'a',
    founds: true,
    knownBy: 'a',
    emptied: ['a', 'b', 'c'],
    lostData: [],
  });
  expect(() => decide(peers, null, answers({ b: undefined }))).toThrow(
    'without knowing whether b already has a control plane',
  );
});

test('joins an existing cluster, whichever host has it', () => {
  expect(decide(peers, null, answers({ c: plane('1a') }))).toEqual({
    founder: 'c',
    founds: false,
    knownBy: 'a',
    emptied: ['a', 'b'],
    lostData: [],
  });
  expect(decide(peers, formed, answers({ a: undefined, b: plane('1a') }))).toEqual({
    founder: 'b',
    founds: false,
    knownBy: 'a',
    emptied: ['c'],
    lostData: [],
  });
  expect(decide(peers, formed, answers({ a: plane('1a'), b: plane('1a') }))).toEqual({
    founder: 'a',
    founds: false,
    knownBy: 'a',
    emptied: ['c'],
    lostData: [],
  });
});

test('distinguishes a control plane that lost its etcd data from a reset host', () => {
  const blank = readFound({ exitCode: 0, stdout: 'node\ncontrol-plane\nno-data\nauthority 1a\n', stderr: '' });
  expect(decide(peers, formed, answers({ a: blank, b: plane('1a') }))).toMatchObject({
    emptied: ['c'],
    lostData: ['a'],
  });
});

test('does not merge two clusters or recreate a lost one', () => {
  expect(() => decide(peers, null, answers({ a: plane('1a'), b: plane('2b') }))).toThrow(
    'control planes of different clusters',
  );
  expect(() => decide(peers, formed, answers({}))).toThrow('the control plane is missing from all of its hosts');
});

test('allows upgrades by one minor version, and no downgrades', () => {
  const at = (version: string) => answers({ a: { ...plane('1a'), version } });
  for (const version of ['1.33.9', '1.34.0', '1.34.4']) expect(decide(peers, formed, at(version)).founds).toBe(false);
  expect(() => decide(peers, formed, at('1.32.1'))).toThrow('apply a 1.33 release first');
  for (const version of ['1.34.5', '1.35.0']) {
    expect(() => decide(peers, formed, at(version))).toThrow(/cannot downgrade Kubernetes from \S+ to 1\.34\.4/);
  }
});

test('requires an adopted cluster to keep its endpoint and address ranges', () => {
  const read = readFound({
    exitCode: 0,
    stdout: 'node\ncontrol-plane\nendpoint 10.0.0.1:6443\npods 10.1.0.0/16\n',
    stderr: '',
  });
  expect(read.fixed).toEqual({ endpoint: '10.0.0.1:6443', pods: '10.1.0.0/16' });
  const found = (fixed: Found['fixed']) =>
    answers({ a: { ...plane('1a'), ...(fixed === undefined ? {} : { fixed }) } });
  expect(() => decide(peers, null, found(read.fixed))).toThrow("set endpoint: '10.0.0.1:6443' in the site");
  expect(() => decide(peers, null, found({ pods: '10.1.0.0/16' }))).toThrow("set pods: '10.1.0.0/16' in the site");
  expect(decide(peers, null, found(FIXED)).founds).toBe(false);
});

describe('a reinstalled control plane with its old data disk', () => {
  const reinstalled = readFound({ exitCode: 0, stdout: 'data\n', stderr: '' });
  const single = peers.slice(0, 1);

  test('is refused until it has its keys, and then reuses the data', () => {
    expect(() => decide(single, formed, answers({ a: reinstalled }))).toThrow(/Do not run kubeadm reset.*data=keep/);
    expect(decide(single, formed, answers({ a: { ...reinstalled, hasKeys: true } }))).toMatchObject({
      founds: true,
      reusesData: true,
    });
  });

  test('never creates a cluster from the data of one of several members', () => {
    const a = { ...reinstalled, hasKeys: true } as const;
    expect(() => decide(peers, formed, answers({ a }))).toThrow('Put /etc/kubernetes back on each host');
    expect(decide(peers, formed, answers({ a, b: plane('1a') }))).toMatchObject({ founds: false, reinstalled: ['a'] });
  });
});
