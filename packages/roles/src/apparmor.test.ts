import { apparmorRules } from './apparmor.ts';

const OPTIONS = { name: 'broker', rules: ['/a r,', '/b r,'] };

test('the rules are a block, and the profile is reloaded after it is changed or removed', () => {
  expect(apparmorRules('mosquitto', OPTIONS)).toMatchObject([
    { kind: 'unit', params: { content: expect.stringMatching(/ExecStop=.*apparmor_parser.*"mosquitto"/) } },
    { kind: 'service' },
    { kind: 'file', params: { blocks: { broker: '/a r,\n/b r,\n' } } },
    { kind: 'command', params: { runOn: ['file:/etc/apparmor.d/local/mosquitto'] } },
  ]);
});

test('rules that are kept need no reload after the removal', () => {
  expect(apparmorRules('mosquitto', { ...OPTIONS, remove: 'keep' })).toMatchObject([
    { kind: 'file', remove: 'keep' },
    { kind: 'command' },
  ]);
});
