import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';

/** `venv` installs these itself. */
const TOOLS = ['pip', 'setuptools', 'wheel'];

const normalize = (text: string): string => text.toLowerCase().replace(/[-_.]+/g, '-');

/**
 * Returns a warning about the packages, given as `NAME==VERSION`, that are not in the `output` of `pip install`. pip
 * names every package that it needs.
 */
export function unrequiredWarning(packages: readonly string[], output: string): DiagnosticText | undefined {
  // A name may be followed by a version, as in `six-1.16.0`.
  const words = new Set(
    (normalize(output).match(/[a-z\d-]+/g) ?? []).flatMap((word) => [word, word.replace(/-\d.*/, '')]),
  );
  const names = packages
    .map((entry) => normalize(entry.replace(/==.*/, '')))
    .filter((name) => !TOOLS.includes(name) && !words.has(name));
  if (names.length === 0) return undefined;
  return diagnostic('packages_not_required', `these packages are not required, but stay installed: ${names.join(' ')}`);
}
