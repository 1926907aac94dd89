import { z } from 'zod';
import { ask, inProgress, passWithWarning } from '../ask.ts';
import { defineRole } from '../role.ts';
import { defineSite } from '../site.ts';
import { evaluate } from './testing.ts';

const store = defineRole({
  name: 'store',
  params: z.object({}),
  observe: {
    primary: () => ask.file('/primary'),
    before: ({ record }) => (record === null ? ask.file('/before') : null),
  },
  decide: ({ answers }) => ({ before: Object.keys(answers.before) }),
  resources: () => [],
  clusterProbe: () =>
    ask.file('/copied', {
      until: ({ size }) =>
        size === 3 ||
        (size > 3 ? passWithWarning('there is more' as never) : inProgress(`it copies: ${size} of 3`, size)),
    }),
});
const call = evaluate(defineSite({ name: 'test', hosts: { a: {} }, use: () => void store.on(['a'], {}) }));
const on = (record: { founder: string; formed: boolean } | null) => ({
  use: 'store',
  params: {},
  peers: [{ name: 'a', address: '10.0.0.1', labels: {}, facts: {} }],
  record,
  decided: {},
});
const founded = { founder: 'a', formed: true };

test('observations can depend on whether the cluster is recorded', () => {
  expect(Object.keys(call({ call: 'observe', ...on(null), host: 'a' }) as object)).toEqual(['primary', 'before']);
  expect(Object.keys(call({ call: 'observe', ...on(founded), host: 'a' }) as object)).toEqual(['primary']);
  expect(call({ call: 'decide', ...on(founded), answers: {} })).toEqual({ before: [] });
});

test('a probe can report progress or pass with a warning', () => {
  const judge = (size: number) =>
    call({
      call: 'judge',
      ...on(founded),
      host: 'a',
      probe: 'clusterProbe',
      answer: { is: 'value', value: { size, mode: 0o644, content: '' } },
    });
  expect(judge(2)).toEqual({ holds: false, why: 'it copies: 2 of 3', done: 2 });
  expect(judge(3)).toEqual({ holds: true, why: '' });
  expect(judge(4)).toEqual({ holds: true, why: 'there is more' });
});

test('a truncated result is not parsed as if it were complete', () => {
  const reading = defineRole({
    name: 'reading',
    params: z.object({}),
    observe: { list: () => ask.file('/list', { parse: ({ content }) => content.split('\n').length }) },
    decide: ({ answers }) => ({ lines: answers.list.a }),
    resources: () => [],
    probe: () => ask.file('/list', { parse: ({ content }) => content.split('\n').length }),
  });
  const site = defineSite({ name: 'test', hosts: { a: {} }, use: () => void reading.on(['a'], {}) });
  const context = { ...on(null), use: 'reading' };
  const answer = { is: 'value' as const, value: { size: 200_000, mode: 0o644, content: 'one\ntwo', cut: true } };
  expect(() => evaluate(site)({ ...context, call: 'decide', answers: { list: { a: answer } } })).toThrow(
    'exceeds 160 KiB',
  );
  expect(evaluate(site)({ ...context, call: 'judge', host: 'a', probe: 'probe', answer })).toEqual({
    holds: false,
    why: expect.stringContaining('exceeds 160 KiB'),
  });
});
