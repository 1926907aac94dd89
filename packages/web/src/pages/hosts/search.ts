/** A host search: either part of a name or a query expression. */
export interface Search {
  readonly name: string;
  readonly where: string;
}

/** Parses search input. Text without query syntax is treated as part of a name. */
export const searchIn = (typed: string): Search =>
  /^[\w.-]*$/.test(typed.trim()) ? { name: typed.trim(), where: '' } : { name: '', where: typed.trim() };

/** Converts a search to an equivalent expression, for live queries. */
export const expressionOf = ({ name, where }: Search): string =>
  where !== '' ? where : name === '' ? '*' : `host ~ "*${name.toLowerCase()}*"`;

/** Splits a comma-separated list of fact paths and removes duplicates. */
export const pathsIn = (select: string): readonly string[] => [
  ...new Set(
    select
      .split(',')
      .map((path) => path.trim())
      .filter((path) => path !== ''),
  ),
];
