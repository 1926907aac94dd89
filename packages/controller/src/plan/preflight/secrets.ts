import type { SiteDocument } from '@rolecall/protocol';
import type { Check, Found, Subject } from './subject.ts';

/**
 * Checks that every secret is set, is long enough, is not a placeholder and does not appear in plaintext. Findings
 * never contain values.
 */
export const checkSecrets: Check = (subject) => subject.site.secrets.flatMap((secret) => findingsFor(subject, secret));

function findingsFor(
  { site, measured }: Subject,
  { name, generate, minLength, source }: SiteDocument['secrets'][number],
): Found[] {
  const known = measured.secrets[name];
  const common = { what: `secret ${name}`, at: source, todo: `pipe its value into: controller secrets set ${name}` };
  if (known === undefined || known.length === null) {
    return generate === undefined ? [{ ...common, code: 'secret_missing', measured: 'not set', wanted: 'set' }] : [];
  }
  if (known.inClear !== undefined) {
    const wanted = 'a value that appears nowhere else, because it is redacted everywhere';
    return [{ ...common, code: 'secret_in_clear', measured: `the same as ${known.inClear}`, wanted }];
  }
  if (known.sample)
    return [
      {
        ...common,
        code: 'secret_sample',
        severity: site.wants?.mode === 'production' ? 'error' : 'warning',
        measured: 'a publicly known example value',
        wanted: 'your own value',
      },
    ];
  if (minLength === undefined || known.length >= minLength) return [];
  return [{ ...common, code: 'secret_short', measured: `${known.length} characters`, wanted: `at least ${minLength}` }];
}
