import type { Answer, HostName } from '@rolecall/protocol';
import { anyHostFound } from './any-host-found.ts';

test.each<[string, Answer, boolean]>([
  ['a file', { is: 'value', value: { size: 0, mode: 0, content: '' } }, true],
  ['a reply', { is: 'value', value: 'PONG' }, true],
  ['a program that found something', { is: 'value', value: { exitCode: 0, stdout: 'x', stderr: '' } }, true],
  ['a program that found nothing', { is: 'value', value: { exitCode: 1, stdout: '', stderr: '' } }, false],
  ['silence', { is: 'absent', reason: 'nothing listens there' }, false],
])('detects presence from %s', (_, answer, expected) => {
  expect(anyHostFound({ ['a' as HostName]: answer })).toBe(expected);
});
