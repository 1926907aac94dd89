import { spawnSync } from 'node:child_process';
import { extname, join, resolve } from 'node:path';
import type { OsFamily } from '@rolecall/protocol/os-family';
import { lastLines } from './own-modules.ts';
import type { Finding } from './report.ts';

const PROGRAM = join(import.meta.dirname, `trial-plan-main${extname(import.meta.filename)}`);
const TIMEOUT_MS = 300_000;

/**
 * Evaluates a converted site on hosts with made-up facts, and returns its errors.
 * @param hooks the URL of a module that lets the site import Rolecall's packages
 */
export function trialPlan(
  into: string,
  hooks: string,
  family: OsFamily = 'debian',
  kind: 'import' | 'playbook' = 'import',
): readonly Finding[] {
  const args = ['--import', hooks, PROGRAM, resolve(into, 'site.ts'), family, kind];
  const options = { encoding: 'utf8', timeout: TIMEOUT_MS, maxBuffer: 64 * 1024 * 1024 } as const;
  const { status, stdout, stderr, error } = spawnSync(process.execPath, args, options);
  if (status === 0) return JSON.parse(stdout);
  return [{ role: 'site', at: 'site.ts', what: `it cannot be evaluated: ${error?.message ?? lastLines(stderr)}` }];
}
