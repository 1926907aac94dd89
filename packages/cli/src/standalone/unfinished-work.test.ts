import type { Client } from '../client/client.ts';
import { unfinishedWorkWarnings } from './unfinished-work.ts';

const assigned = { event: 'assigned', instance: 'web@a' };
const reported = { event: 'reported', instance: 'web@a', report: { report: 'finished' } };
const ended = (outcome: string, instance = 'web@a') => ({ event: 'ended', instance, outcome });
const lost = { run: 'lost', outcome: 'unreachable', events: [assigned, ended('unreachable')] };
const later = (outcome: string, ...events: object[]) => ({ run: 'later', outcome, events });

test.each([
  ['was disconnected at work', [lost], true],
  ['was excluded from a later apply', [later('ok', ended('ok', 'web@b')), lost], true],
  ['has been applied since', [later('ok', ended('ok')), lost], false],
  ['was never reached', [later('unreachable', ended('unreachable'))], false],
  ['reported a failure', [later('failed', assigned, reported, ended('failed'))], false],
])('decides whether to warn about a host that %s', async (_, runs, isWarned) => {
  const client = {
    call: async () => runs,
    stream: (_: string, input: { run: string }) =>
      runs.find(({ run }) => run === input.run)?.events.map((body) => ({ body })),
  } as unknown as Client;
  expect(await unfinishedWorkWarnings(client, ['a', 'b'])).toEqual(
    isWarned
      ? [
          expect.objectContaining({
            code: 'unfinished_work',
            subject: 'a',
            message: expect.stringContaining('during run lost'),
          }),
        ]
      : [],
  );
});
