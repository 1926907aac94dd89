import { fillSecrets, type Json, type SiteDocument } from '@rolecall/protocol';
import { MIN_REDACTED_LENGTH } from '@rolecall/protocol/limits';

/** A plaintext string in a site, with a human-readable location. */
interface PlaintextValue {
  readonly place: string;
  readonly text: string;
}

/**
 * Returns a function that finds where a value appears in plaintext in the site. It returns null if the value does not
 * appear or is too short to be redacted.
 *
 * Such a value is not secret. Worse, it is redacted from every answer, so a role that queries its cluster's name would
 * get `***`.
 */
export function plaintextFinder(site: SiteDocument): (value: string) => string | null {
  const strings = [...stringsOf(site)];
  const all = strings.map(({ text }) => text).join('\n');
  return (value) => {
    const hidden = value.trim();
    if (hidden.length < MIN_REDACTED_LENGTH || !all.includes(hidden)) return null;
    return strings.find(({ text }) => text.includes(hidden))?.place ?? null;
  };
}

function* stringsOf({ name, hosts, roles, uses }: SiteDocument): Generator<PlaintextValue> {
  yield { place: 'the name of the site', text: name };
  for (const [host, { address = '', labels }] of Object.entries(hosts)) {
    yield { place: `the name of host ${host}`, text: host };
    yield { place: `the address of ${host}`, text: address };
    yield* stringsIn(labels, `a label of ${host}`);
  }
  for (const { name: role } of roles) yield { place: `the name of role ${role}`, text: role };
  for (const { use, params } of uses) {
    yield { place: `the name of use ${use}`, text: use };
    for (const [param, value] of Object.entries(params)) yield* stringsIn(value, `\`${param}\` of ${use}`);
  }
}

function* stringsIn(value: Json, place: string): Generator<PlaintextValue> {
  if (typeof value === 'string') yield { place, text: fillSecrets(value, () => '\n') };
  if (typeof value !== 'object' || value === null) return;
  for (const [key, inner] of Object.entries(value)) {
    yield { place, text: key };
    yield* stringsIn(inner, place);
  }
}
