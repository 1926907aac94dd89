import type { Fault } from '@rolecall/protocol';

/** An invalid value that a form found itself. `field` is the input's name. */
export class FieldError extends Error {
  readonly field: string;

  constructor(field: string, message: string) {
    super(message);
    this.name = 'FieldError';
    this.field = field;
  }
}

/** Errors by the name of their field. */
export type FieldErrors = ReadonlyMap<string, Fault>;

/** Patterns for `code: message`, with the names that forms have for the field concerned. */
const SUBJECTS: readonly (readonly [RegExp, ...string[]])[] = [
  [/^(bad_query|no_host):/, 'where', 'limit', 'on', 'host'],
  [/^no_site:/, 'site'],
  [/^bad_params:/, 'given'],
  [/^(malformed|bad_\w+): .*time ?zone/i, 'timeZone'],
  [/^bad_schedule: invalid schedule/, 'cron'],
  [/^malformed: .*(ends in the past|must be later)/, 'until'],
  [/^name_taken:|^malformed: \S+ is already a /, 'name'],
  [/^malformed: a permission cannot depend/, 'where'],
  [/^malformed: unknown API method/, 'verbs'],
  [/^malformed: invalid address range/, 'certificates'],
];

/**
 * Assigns an error from the controller to the fields that it concerns. Returns no entries unless all of it can be
 * assigned, and the form then shows it as a whole.
 */
export function errorsByField(fault: Fault, fields: readonly string[]): FieldErrors {
  const parameters = fault.code === 'bad_params' ? parameterErrors(fault) : [];
  if (parameters.length > 0 && parameters.every(([name]) => fields.includes(name))) return new Map(parameters);
  // The API's validation errors start with the path in its input, such as `schedules.set: task.atOnce must be …`.
  const [, path = '', problem = ''] =
    (fault.code === 'malformed' && /^(?:\w+\.\w+: |(?=\S+ ".*": ))(\S+) (.*)$/s.exec(fault.message)) || [];
  const named = path.split('.').find((name) => fields.includes(name) && (name !== 'task' || name === path));
  if (named !== undefined) return new Map([[named, { ...fault, message: problem }]]);
  const subject = SUBJECTS.flatMap(([pattern, ...names]) =>
    pattern.test(`${fault.code}: ${fault.message}`) ? names : [],
  ).find((name) => fields.includes(name));
  return new Map(subject === undefined ? [] : [[subject, fault]]);
}

/** Splits the list of a site's or runbook's invalid parameters, without the location of their declaration. */
function parameterErrors(fault: Fault): readonly (readonly [string, Fault])[] {
  const issues = fault.message.replace(/^\S+:\d+:\d+: /, '').split(/; (?=invalid value |missing parameter )/);
  const nameIn = (issue: string): string =>
    /^(?:missing|invalid value (?:"(?:\\.|[^"\\])*" )?for) parameter ([^\s.:]+)/.exec(issue)?.[1] ?? '';
  return [...Map.groupBy(issues, nameIn)].map(([name, own]) => [
    `parameter.${name}`,
    { ...fault, message: own.join('; ') },
  ]);
}
