const QUOTED = /"(?:\\.|[^"\\])*"/g;
const ROLE_OR_LABEL = /(?<![\w./-])(?:role(?![\w./-])|label\.)/;
/** The short form of a label, as in `tier=web,zone!=b`. */
const SHORT_LABEL = /(?:^|[,:&])(?!host(?:name)?\b)[\w-]+!?=/;

/** Returns a warning if a query about the past uses roles or labels, or else an empty string. */
export function historyWarning(where: string, ...columns: readonly (string | undefined)[]): string {
  const expression = where.replace(QUOTED, '""');
  return SHORT_LABEL.test(expression) || ROLE_OR_LABEL.test([expression, ...columns].join(' '))
    ? 'warning: roles and labels have no history, so --at used their current values\n'
    : '';
}
