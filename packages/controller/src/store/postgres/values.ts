import pg from 'pg';

// PostgreSQL's text cannot contain NUL, but command output and facts can. It is escaped with the noncharacter U+FFFF.
const ESCAPE = '\uffff';

const escapeText = (text: string): string => text.replaceAll(ESCAPE, `${ESCAPE}1`).replaceAll('\0', `${ESCAPE}0`);

const unescapeText = (text: string): string =>
  text.includes(ESCAPE) ? text.replaceAll(`${ESCAPE}0`, '\0').replaceAll(`${ESCAPE}1`, ESCAPE) : text;

export function toParameter(value: unknown): unknown {
  if (typeof value === 'string') return escapeText(value);
  return Array.isArray(value) ? value.map(toParameter) : value;
}

const { BOOL, INT8, NUMERIC, TEXT } = pg.types.builtins;

/** Returns values as SQLite does. */
export const types = new pg.TypeOverrides();
types.setTypeParser(BOOL, (value: string) => (value === 't' ? 1 : 0));
types.setTypeParser(INT8, Number);
types.setTypeParser(NUMERIC, Number);
types.setTypeParser(TEXT, unescapeText);
