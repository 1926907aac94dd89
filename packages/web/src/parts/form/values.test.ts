import { parametersIn, rolloutIn } from './values.ts';

test.each([
  ['2', '1', '2'],
  ['', '1', undefined],
  ['', undefined, undefined],
  ['', '', ''],
  [' a ', undefined, ' a '],
  ['a\nb', 'a\r\nb', 'a\r\nb'],
])('a field with %j that started as %j is sent as %j', (typed, before, sent) => {
  const field = { name: 'x', type: 'text', required: false } as const;
  expect(parametersIn({ 'parameter.x': typed }, [field], { x: before })).toEqual({ x: sent });
});

test('overrides only the rollout settings that were filled in', () => {
  expect(rolloutIn({ canary: '', batch: '', gate: '' })).toStrictEqual({});
  expect(rolloutIn({ canary: '0', batch: '1, 25%', soak: '2m', gate: 'continue' })).toEqual({
    rollout: { canary: 0, batch: [1, '25%'], soakMs: 120_000, manualGate: false },
  });
  expect(() => rolloutIn({ soak: '5' })).toThrow('Invalid duration "5"');
  expect(() => rolloutIn({ batch: '0' })).toThrow('Invalid batch size "0"');
});
