import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Sha256 } from '@rolecall/protocol';
import type { MadePlan } from './plan-run.ts';
import { savePlan } from './saved-plan.ts';
import { parsePlan } from './saved-plan-file.ts';

test('round-trips a saved plan that has tags and parameters', () => {
  const dir = mkdtempSync(join(tmpdir(), 'saved-plan-'));
  try {
    const file = join(dir, 'plan.json');
    const request = {
      ...{ intent: { is: 'converge' }, bundle: 'a'.repeat(64), limit: null, resumes: null, simulate: false },
      ...{ tags: ['web'], restarts: ['web'], skips: ['ports'], parameters: { version: '1.4' } },
    };
    const run = '20261224-071006-abcde';
    const digest = 'b'.repeat(64) as Sha256;
    savePlan(file, { request, run, view: { created: { site: 'shop' } } } as unknown as MadePlan, digest);
    expect(parsePlan(file, readFileSync(file, 'utf8'))).toMatchObject({
      run,
      site: 'shop',
      digest,
      bundle: 'a'.repeat(64),
    });
  } finally {
    rmSync(dir, { recursive: true });
  }
});

test('reads a plan that commit efc4cbca saved', () => {
  const saved = {
    schema: 'rolecall/saved-plan/1',
    run: '20261231-084652-w0qst',
    site: 'fleet',
    intent: {
      is: 'converge',
    },
    bundle: '713d42ea7973223ea2e206b0d915ab0330e0551fb586c299cdfaced33b2de95c',
    limit: null,
    resumes: null,
    simulate: false,
    digest: 'b8ede4a9dac926965c31410d63873d51ea5428f0245f30a8003db0afb6e54cdb',
  };
  expect(parsePlan('friday.plan', JSON.stringify(saved))).toEqual(saved);
});

test('reads a plan that commit 090b9792 saved', () => {
  const saved = {
    schema: 'rolecall/saved-plan/1',
    run: '20270103-114534-8nlio',
    site: 'fleet',
    intent: {
      is: 'converge',
    },
    bundle: 'f142ace170301d702a29c51939bd70eea7deff83aab0e2a70fd1d52cc2e9bc04',
    limit: null,
    resumes: null,
    simulate: false,
    digest: '2c789ce567beb2ad5731360d49b42e9d4a5b6f6fa372dc3fe004b73295e88ef4',
  };
  expect(parsePlan('friday.plan', JSON.stringify(saved))).toEqual(saved);
});
