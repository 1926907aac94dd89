import { inProgress, type Progress, type RawAnswers } from '@rolecall/roles';

/** Evaluates the readiness probe, reporting progress during WAL replay. */
export function isReady({ exitCode, stdout, stderr }: RawAnswers['command']): true | string | Progress {
  if (exitCode === 0) return true;
  const [, max = '0', current = '0'] = /"max":(\d+),"current":(\d+)/.exec(stdout) ?? [];
  if (Number(max) === 0) return `it is not ready${stderr && `: ${stderr.trim().slice(0, 300)}`}`;
  return inProgress(`it is replaying its write-ahead log: segment ${current} of ${max}`, Number(current));
}
