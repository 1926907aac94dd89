import { IdleTimer } from './idle-timer.ts';

/** Returns how often the timer asked about runs before it expired. */
async function questionsUntilExpiry(isInRun: (asked: number) => Promise<boolean>): Promise<number> {
  let asked = 0;
  const timer = new IdleTimer({ idleMs: 1, idleInRunMs: 10 }, () => isInRun(++asked));
  await new Promise<void>((expire) => timer.start(expire));
  return asked;
}

test('expires once no run uses the site', async () => {
  expect(await questionsUntilExpiry(async (asked) => asked < 3)).toBe(3);
});

test('expires during a run that stays idle', async () => {
  expect(await questionsUntilExpiry(async () => true)).toBe(9);
});

test('expires if the runs cannot be read', async () => {
  expect(await questionsUntilExpiry(() => Promise.reject(new Error('the store is closed')))).toBe(1);
});

test('does not expire if a call arrives while the runs are being read', async () => {
  const asked = Promise.withResolvers<void>();
  const timer: IdleTimer = new IdleTimer({ idleMs: 1, idleInRunMs: 10 }, async () => {
    timer.cancel();
    setImmediate(asked.resolve);
    return false;
  });
  let isExpired = false;
  timer.start(() => {
    isExpired = true;
  });
  await asked.promise;
  expect(isExpired).toBe(false);
});
