/** The response header with the limits of an answer, as a JSON array of strings. */
export const WARNINGS_HEADER = 'rolecall-warnings';

const CVE_PATH = /(?<![\w.])cve\.([A-Z][\w:-]{2,99})/g;

/** Returns the vulnerabilities that these expressions or fact paths refer to. */
export const cvesIn = (...expressions: readonly string[]): readonly string[] => [
  ...new Set([...expressions.join(' ').matchAll(CVE_PATH)].map(([, id = '']) => id)),
];
