import type { HostName } from '@rolecall/protocol';
import { excludedHostNotes } from './limit-notes.ts';

const hosts = ['a', 'b'] as HostName[];
const USES = [
  { use: 'app', role: { limitWarning: 'only a migrates' }, hosts },
  { use: 'web', role: {}, hosts },
];

test.each([
  [undefined, []],
  [['a', 'b'], []],
  [['c'], []],
  [['b'], [{ event: 'noted', about: 'app', note: 'only a migrates' }]],
])('a limit to %j has the notes %j', (limit, notes) => {
  expect(excludedHostNotes(USES, limit && new Set(limit as HostName[]))).toEqual(notes);
});

test('warns about a job whose host is outside the limit', () => {
  const jobs = [...hosts, null].map((on) => ({ job: `on-${on}`, on }));
  expect(excludedHostNotes([{ use: 'db', role: {}, hosts, jobs }], new Set(hosts.slice(1)))).toMatchObject([
    { about: 'db', note: expect.stringContaining('the job on-a is skipped') },
  ]);
});
