import { appendFileSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { scheduleFor } from './faults/schedule.ts';
import type { Subject } from './faults/subject.ts';
import { runTrial } from './faults/trial.ts';

/** See faults/README.md. FAULT_SUBJECTS and FAULT_SEEDS choose the trials, each separated by commas. */
const SUBJECTS = join(import.meta.dirname, 'faults/subjects');
const LOGS = join(import.meta.dirname, '../../.cache/faults');
const TRIAL_MS = 3_600_000;

const names = process.env.FAULT_SUBJECTS?.split(',') ?? readdirSync(SUBJECTS).map((file) => basename(file, '.ts'));
mkdirSync(LOGS, { recursive: true });

for (const name of names) {
  const { subject } = (await import(join(SUBJECTS, `${name}.ts`))) as { subject: Subject };
  const usual = [...Array(subject.trials).keys(), ...(subject.seeds ?? []), ...Object.keys(subject.scenarios ?? {})];
  for (const seed of process.env.FAULT_SEEDS?.split(',') ?? usual.map(String)) {
    const schedule = scheduleFor(seed, subject);
    test(
      `${name} ${seed}: ${schedule.procedure} with ${schedule.fault} loses nothing`,
      async () => {
        const file = join(LOGS, `${name}-${seed}.log`);
        const log = (line: string) => appendFileSync(file, `${new Date().toISOString().slice(11, 19)} ${line}\n`);
        writeFileSync(file, `${JSON.stringify(schedule)}\n`);
        const verdict = await runTrial(subject, schedule, log).catch((error: unknown) => {
          log(`FAILED: ${String(error)}`);
          throw error;
        });
        log(`verdict: ${JSON.stringify(verdict)}`);
        expect(verdict).toMatchObject({ lost: [], resurrected: [] });
        expect(Math.min(verdict.present, verdict.deleted)).toBeGreaterThan(0);
      },
      TRIAL_MS,
    );
  }
}
