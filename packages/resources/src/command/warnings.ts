const MAX_WARNINGS = 4;

/** Returns the `warning:` lines of a program's output as one line, or undefined if there are none. */
export function printedWarnings(output: string): string | undefined {
  const warnings = [...new Set(output.match(/(?<=^warning: ).+/gm))];
  if (warnings.length === 0) return undefined;
  // The count comes first, because a long result is cut off.
  const count = warnings.length > 1 ? `${warnings.length} warnings: ` : '';
  return `${count}${warnings.slice(0, MAX_WARNINGS).join(' | ')}${warnings.length > MAX_WARNINGS ? ' | …' : ''}`;
}
