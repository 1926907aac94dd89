import { type NativeBackup, nextType, planExpiry } from './chain.ts';

/** A label that starts with I builds on the one before it. */
const chainOf = (text: string): readonly NativeBackup[] =>
  text.split(' ').map((label, index, all) => ({ label, prior: label.startsWith('I') ? (all[index - 1] ?? '') : null }));

test.each([
  ['keeps the chain of a kept backup', 'F1 I2 I3 I4', ['I3', 'I4'], [], 2],
  ['deletes an unused chain from its end', 'F1 I2 F3 I4', ['F3', 'I4'], ['I2', 'F1'], 2],
  ['keeps a held backup, but not the WAL after it', 'F1 I2 I3 F4 I5', ['I2', 'F4', 'I5'], ['I3'], 2],
  ['keeps the backups that follow restores', 'F1 F2 F3 I4 F5', ['F1', 'I4'], [], 5],
  ['deletes nothing without a complete backup', 'F1 F2', [], [], 2],
])('%s', (_, backups, kept, expired, withWal) => {
  expect(planExpiry(chainOf(backups), kept, 2)).toEqual({ expired, withWal });
});

test('deletes nothing if a kept backup is missing', () => {
  expect(() => planExpiry(chainOf('F1 F2'), ['F2', 'F3'], 1)).toThrow('does not list F3');
});

test.each([1, 7, 30])('with keep: %d, the repository stops growing, and every chain stays whole', (keep) => {
  let backups: readonly NativeBackup[] = [];
  let kept: readonly string[] = [];
  for (let day = 0; day < 100; day++) {
    const prior = nextType(backups, keep) === 'full' ? null : `${day - 1}`;
    backups = [...backups, { label: `${day}`, prior }];
    kept = [...kept, `${day}`].slice(-keep);
    const { expired } = planExpiry(backups, kept, keep);
    backups = backups.filter(({ label }) => !expired.includes(label));
    const needed = [...kept, ...backups.flatMap((backup) => backup.prior ?? [])];
    expect(backups.map(({ label }) => label)).toEqual(expect.arrayContaining(needed));
    expect(backups.filter((backup) => backup.prior === null).length).toBeLessThanOrEqual(2);
    expect(backups.length).toBeLessThan(keep + Math.max(keep, 7));
  }
});
