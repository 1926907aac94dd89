import type { InstanceId, LockName, RunId } from '@rolecall/protocol';
import {
  breakLock,
  claimLocks,
  dropKept,
  dropLocks,
  type Holder,
  heldLocks,
  keepLocks,
  LocksTaken,
  locksHeldByOthers,
  openHolders,
  releaseLocks,
} from '../../runs/locks.ts';
import { database, finished, r1, r2, site, webA, webB, write } from './fixture.ts';

export function locksContract(): void {
  const name = 'cluster:db:schema' as LockName;
  const claim = (run: RunId, holder: InstanceId, overrides: Partial<Holder> = {}) =>
    claimLocks({ site, run, term: 1, holder, ...overrides }, [name]);
  beforeEach(() => write(claim(r1, webA), keepLocks(r1, webA)));

  test('a lock kept for an ended holder blocks others until the outcome is known', async () => {
    expect(await openHolders(database, r1)).toEqual([webA]);
    await write(releaseLocks(r1, [webA]));
    expect(await openHolders(database, r1)).toEqual([]);
    expect(await locksHeldByOthers(database, r1)).toMatchObject([{ holder: webA, kept: true, open: false }]);
    await expect(write(claim(r1, webB))).rejects.toThrow(LocksTaken);
    await expect(write(claim(r2, webB, { site: 'blog' }))).rejects.toThrow(LocksTaken);
    await write(dropKept(site, webA));
    expect(await heldLocks(database)).toEqual([]);
  });

  test('a kept lock passes to a later attempt of the same job, and outlives its run', async () => {
    await write(releaseLocks(r1, [webA]), claim(r2, webA, { scopes: { [name]: site } }));
    expect(await heldLocks(database)).toMatchObject([{ run: r2, scope: site, kept: true, open: true }]);
    expect(await locksHeldByOthers(database, r2)).toEqual([]);
    await write(finished(r2));
    expect(await write(breakLock(name, 'blog'), breakLock(name, site))).toEqual([false, true]);
  });

  test('a lock whose outcome is known early is released when the run sees its holder end', async () => {
    await write(dropKept(site, webA));
    expect(await heldLocks(database)).toMatchObject([{ kept: false, open: true }]);
    await write(releaseLocks(r1, [webA]), claim(r2, webB), dropLocks(r2, webB));
    expect(await heldLocks(database)).toEqual([]);
  });
}
