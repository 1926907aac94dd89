import type { RunId, StoredEvent } from '@rolecall/protocol';
import { describeWarning } from '@rolecall/protocol/run-diagnostics';
import type { Client } from '../client/client.ts';
import { JobOutput } from './job-output.ts';

test("prints a job's warning only if the run's result lacks it", async () => {
  const text = 'warning: listed [code: shop.a]\nwarning: lost [hint: find it] [code: shop.b]\ndone\n';
  const chunk = { of: 'job', stream: 'stdout', offset: 0, bytes: Buffer.from(text).toString('base64') };
  const lines: string[] = [];
  const { promise: isRead, resolve } = Promise.withResolvers<void>();
  const output = new JobOutput({ stream: () => [chunk] } as unknown as Client, 'r-1' as RunId, (line) => {
    lines.push(line.replace(/^.* \| /, ''));
    resolve();
  });
  output.see({ body: { event: 'assigned', assignment: 'r-1/app.migrate@a/job' } } as StoredEvent);
  await isRead;
  output.close([describeWarning({ code: 'shop.a', message: 'listed' }, { subject: 'app' })]);
  expect(lines).toEqual(['done', 'warning: lost; find it [shop.b]']);
});
