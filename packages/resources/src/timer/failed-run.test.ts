import { FakeHost } from '../fake-host.ts';
import { timerProvider } from './provider.ts';
import { timer } from './resource.ts';

const params = timer.params.parse({ name: 'job', argv: ['job'], calendar: 'daily' });

test.each([
  ['failed', ['its last run failed [hint: run on the host: journalctl -u job.service] [code: job_failed_last_run]']],
  ['inactive', []],
  ['activating', []],
])('warns only if the last run failed: %s', async (state, expected) => {
  const host = new FakeHost({
    files: { '/etc/systemd/system/job.service': '', '/etc/systemd/system/job.timer': '' },
    commands: [
      {
        argv: ['systemctl', 'show', '…'],
        stdout: `Id=job.timer\nLoadState=loaded\nActiveState=active\n\nId=job.service\nLoadState=loaded\nActiveState=${state}\n`,
      },
    ],
  });
  const [found] = await timerProvider.read(host, [params]);
  expect(found?.is).toBe('present');
  expect(timerProvider.warnings?.(params, found?.is === 'present' ? found.state : undefined)).toEqual(expected);
});

test.each([
  ['failed', 2],
  ['inactive', 0],
])('a removal and a rollback clear only a failed run: %s', async (state, resets) => {
  const host = new FakeHost({
    commands: [
      { argv: ['systemctl', 'show', '…'], stdout: `Id=job.service\nLoadState=not-found\nActiveState=${state}\n` },
      { argv: ['systemctl', '…'] },
    ],
  });
  await timerProvider.remove(host, params);
  await timerProvider.restore?.(host, params, { paths: { '/etc/systemd/system/job.timer': null } });
  expect(host.commands.filter(({ argv }) => argv.join(' ') === 'systemctl reset-failed job.service')).toHaveLength(
    resets,
  );
});
