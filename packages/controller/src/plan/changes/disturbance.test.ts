import type { Change } from '@rolecall/protocol';
import { disturbanceOf } from './disturbance.ts';

const change = (kind: string, action: Change['action'], differences: Change['differences'] = []): Change => ({
  index: 0,
  kind: kind as Change['kind'],
  key: 'x',
  action,
  differences,
  source: { file: 'site.ts', line: 1, column: 1 },
});
const started = [{ property: 'running', how: 'value', from: false, to: true } as const];
const pending = (...from: string[]) => ({ property: 'owed', how: 'value', from, to: [] }) as const;

describe('disturbanceOf', () => {
  test.each([
    ['a reboot', change('reboot', 'run'), 'stops'],
    ['a service that is changed', change('service', 'update'), 'stops'],
    ['a service that is only started', change('service', 'update', started), 'may stop'],
    [
      'a service that is only enabled',
      change('service', 'update', [{ property: 'enabled', how: 'value', from: false, to: true }]),
      'may stop',
    ],
    [
      'a service that is only reloaded',
      change('service', 'update', [pending('reload: certificate:/x.crt')]),
      'may stop',
    ],
    [
      'a service that is reloaded and restarted',
      change('service', 'update', [pending('reload: certificate:/x.crt', 'restart: file:/x.conf')]),
      'stops',
    ],
    ['a package that is upgraded', change('package', 'update'), 'stops'],
    ['a command', change('command', 'run'), 'may stop'],
    ['a command that is no longer declared', change('command', 'keep'), undefined],
    ['a file', change('file', 'update'), undefined],
  ] as const)('%s', (_, input, disturbance) => {
    expect(disturbanceOf(input)).toBe(disturbance);
  });
});
