import type { Style } from './style.ts';

/** The hints here may already have their global options. */
const HINT = /\bcontroller [a-z-][^\n;"`()]*/g;

/** A fault that several hosts share contains `<host>`, which a shell would take for a redirection. */
export function hintsForHost(text: string, host: string | undefined, style: Style): string {
  if (host === undefined) return text;
  const filled = text.replace(HINT, (hint) => hint.replaceAll('<host>', host));
  return filled === text
    ? text
    : `${filled}\n    ${style.dim(`(shown for ${host}; the other hosts need their own names)`)}`;
}
