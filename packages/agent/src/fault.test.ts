import { ResourceError } from '@rolecall/resources/error';
import { faultOf } from './fault.ts';

const failure = (command: string | readonly string[]): ResourceError =>
  new ResourceError('command_failed', 'it failed', { command });

test.each([
  [['sh', '-c', 'echo $HOME; exit 1', ''], "sh -c 'echo $HOME; exit 1' ''"],
  [['echo', "isn't"], String.raw`echo 'isn'\''t'`],
  [['login', "--password=it's secret"], "login '--password=‹secret›'"],
  [['login', "it's", 'secret'], 'login ‹secret›'],
  ["login it's secret", 'login ‹secret›'],
])('reports the command %j as %s', (command, expected) => {
  expect(faultOf(failure(command), ["it's secret"]).command).toBe(expected);
});

test('keeps a secret recognisable for an older agent, which redacts the joined command', () => {
  expect(failure(['login', "it's secret"]).command).toBe("login it's secret");
});
