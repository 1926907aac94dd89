import type { Input } from '@rolecall/protocol';
import { exchangeWithRetries } from './exchange.ts';

const request = { process: 'p', stdoutAt: 0, stderrAt: 0, start: { command: 'true', user: 'root', tty: false } };

/** Fails with each code in turn, and returns which attempts would have started the command. */
async function startsAfter(...codes: string[]): Promise<readonly boolean[]> {
  const starts: boolean[] = [];
  const call = async (_: string, input: Input<'ansible.exchange'>) => {
    starts.push(input.request.start !== undefined);
    const code = codes.shift();
    if (code !== undefined) throw Object.assign(new Error(code), { code });
  };
  await exchangeWithRetries({ call } as never, { request } as never, new AbortController().signal);
  return starts;
}

test('never starts a command again that the host may have received', async () => {
  expect(await startsAfter('busy', 'unreachable', 'offline')).toEqual([true, true, false, false]);
});

test.each(['offline', 'not_allowed'])('fails at once on %s', async (code) => {
  await expect(startsAfter(code)).rejects.toThrow(code);
});
