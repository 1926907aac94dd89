import { highestSeverity, SEVERITIES, type Severity } from '@rolecall/protocol/api/vulnerabilities';

const RATINGS = new Map<string, Severity>([
  ...SEVERITIES.map((severity) => [severity, severity] as const),
  ['important', 'high'],
  ['moderate', 'medium'],
  ['unimportant', 'negligible'],
]);

/** Rates a CVSS 3 vector by its base score. Undefined for any other text. */
function rateVector(vector: string): Severity | undefined {
  if (!vector.startsWith('CVSS:3.')) return undefined;
  const metrics: Record<string, string> = Object.fromEntries(vector.split('/').map((part) => part.split(':')));
  const weigh = (name: string, weights: Record<string, number>): number => weights[metrics[name] ?? ''] ?? Number.NaN;
  const changesScope = metrics.S === 'C';
  const loss = 1 - ['C', 'I', 'A'].reduce((rest, name) => rest * (1 - weigh(name, { H: 0.56, L: 0.22, N: 0 })), 1);
  const impact = changesScope ? 7.52 * (loss - 0.029) - 3.25 * (loss - 0.02) ** 15 : 6.42 * loss;
  const exploitability =
    8.22 *
    weigh('AV', { N: 0.85, A: 0.62, L: 0.55, P: 0.2 }) *
    weigh('AC', { L: 0.77, H: 0.44 }) *
    weigh('PR', changesScope ? { N: 0.85, L: 0.68, H: 0.5 } : { N: 0.85, L: 0.62, H: 0.27 }) *
    weigh('UI', { N: 0.85, R: 0.62 });
  const score = impact <= 0 ? 0 : Math.ceil((impact + exploitability) * (changesScope ? 1.08 : 1) * 10) / 10;
  const minimum = { critical: 9, high: 7, medium: 4, low: 0.1, negligible: 0 };
  return SEVERITIES.find((severity) => score >= minimum[severity]);
}

/** Returns the first of a distribution's own ratings, or else the rating of the worst CVSS vector. */
export function severityOf(candidates: readonly unknown[]): Severity | null {
  const texts = candidates.filter((candidate) => typeof candidate === 'string');
  return texts.flatMap((text) => RATINGS.get(text.toLowerCase()) ?? [])[0] ?? highestSeverity(texts.map(rateVector));
}
