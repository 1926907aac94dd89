import { streamsOf } from './journal.ts';

const start = (invocation: string) => ({ INVOCATION_ID: invocation });
const line = (stream: string, invocation?: string) => ({ _STREAM_ID: stream, _SYSTEMD_INVOCATION_ID: invocation });

test.each([
  ['after the exit', [start('failed'), line('cause')]],
  ['after a restart', [start('failed'), start('next'), line('cause', 'next')]],
  [
    'after that of an earlier start',
    [start('old'), line('other'), start('failed'), line('other', 'old'), line('cause')],
  ],
  ['before that of a later start', [start('failed'), line('cause', 'failed'), start('next'), line('other')]],
])('finds the output of a failed start if journald reads it %s', (_, entries) => {
  const timed = entries.map((entry, time) => ({ ...entry, __REALTIME_TIMESTAMP: `${time}` }));
  expect(streamsOf(timed, 'failed')).toEqual(['cause']);
});
