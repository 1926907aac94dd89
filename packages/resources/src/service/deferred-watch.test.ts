import { FakeHost } from '../fake-host.ts';
import { serviceProvider } from './provider.ts';

const params = { name: 'app', running: true };
const stateOf = (running: boolean, ...pending: string[]) => ({ enabled: true, running, owed: pending });
const changeFrom = (running: boolean, ...pending: string[]) => ({
  params,
  found: { is: 'present' as const, state: stateOf(running, ...pending) },
});

/** A host whose service crashes a second after any systemctl command. */
function crashingHost(initially: string) {
  const checks: Promise<unknown>[] = [];
  const host = new FakeHost({
    marks: { state: initially },
    pendingRestarts: { app: [{ action: 'restart', because: 'file:/etc/app' }] },
    commands: [
      ...['inactive', 'active', 'failed'].map((state) => ({
        argv: ['systemctl', 'show', '…'],
        stdout: [`Id=app.service\nLoadState=loaded\nActiveState=${state}`],
        when: { state },
      })),
      { argv: ['systemctl', '…'], marks: { state: 'active' }, later: [{ afterMs: 1_000, marks: { state: 'failed' } }] },
      { argv: ['journalctl', '…'], stdout: ['no such file'] },
    ],
  });
  const deferCheck = (_: object, check: Promise<void>) => void checks.push(check.catch((error) => error));
  return Object.assign(host, { deferCheck, checks });
}

const CRASH = { code: 'service_failed', concerns: [params], lastLines: ['no such file'] };

test('hands the watch of a first start to the engine', async () => {
  const host = crashingHost('inactive');
  await serviceProvider.write(host, [changeFrom(false)]);
  expect(await Promise.all(host.checks)).toMatchObject([CRASH]);
});

test('a restart overlaps with nothing', async () => {
  const restart = changeFrom(true, 'restart: file:/etc/app');
  expect(serviceProvider.canOverlap?.(restart)).toBe(false);
  await expect(serviceProvider.write(crashingHost('active'), [restart])).rejects.toMatchObject(CRASH);
});

test('watches a service that an interrupted agent had started', async () => {
  const host = crashingHost('inactive');
  await host.run({ argv: ['systemctl', 'start', 'app'], timeoutMs: 1_000 });
  await expect(serviceProvider.checkInterrupted?.(host, params, stateOf(true))).rejects.toMatchObject(CRASH);
});
