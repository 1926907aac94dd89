import { join } from 'node:path';
import type { Input } from '@rolecall/protocol';
import { bedForEach } from '../../packages/controller/src/testing/bed.ts';
import { bundleCall } from '../../packages/controller/src/testing/bundle-call.ts';
import { all } from '../../packages/controller/src/testing/controller.ts';

// Runs the real controller and the real service set on fake hosts.
const TIMEOUT_MS = 180_000;
const bed = bedForEach();
let hostsWithData: string[];

async function run(host: string, request: Partial<Input<'runs.start'>> = {}) {
  const { controller } = bed;
  const { blobs } = controller.services;
  const site = { host, sha256: await blobs.put(Buffer.from('release')), keepsData: true };
  const bundle = await blobs.put(
    await bundleCall(join(import.meta.dirname, 'stateful-set.ts'), 'statefulSetSite', site),
  );
  const id = await controller.apply(await controller.plan({ bundle, ...request }));
  return all(await controller.finished(id), 'finished')[0]?.outcome;
}

beforeEach(async () => {
  hostsWithData = [];
  for (const { host, behaviour } of bed.agents.values()) {
    behaviour.answer = ({ ask }) =>
      ask === 'file'
        ? { is: 'absent', reason: 'no such file' }
        : { is: 'value', value: { exitCode: 0, stdout: hostsWithData.includes(host) ? 'store\n' : '', stderr: '' } };
  }
  expect(await run('a')).toBe('changed');
  hostsWithData = ['a'];
}, TIMEOUT_MS);

test(
  'refuses to replace the only host until the data is copied, also on the way back',
  async () => {
    await expect(run('b')).rejects.toThrow('would start empty on b: its data may be on a');
    expect([bed.agent('a').has('service:notes'), bed.agent('b').has('service:notes')]).toEqual([true, false]);
    hostsWithData = ['b'];
    expect(await run('b')).toBe('changed');
    expect([bed.agent('a').has('service:notes'), bed.agent('b').has('service:notes')]).toEqual([false, true]);
    await expect(run('a')).rejects.toThrow('would start empty on a: its data may be on b');
  },
  TIMEOUT_MS,
);

test(
  'starts on another host after destroy',
  async () => {
    await run('b', { intent: { is: 'destroy' } });
    expect(bed.agent('a').has('service:notes')).toBe(false);
    expect(await run('b')).toBe('changed');
  },
  TIMEOUT_MS,
);
