/** Returns the SQL for the text at a dotted path in the JSON column `body`. */
export type JsonField = (path: string) => string;

export const sqliteField: JsonField = (path) => `(body ->> '$.${path}')`;

/** PostgreSQL refuses a whole JSON document if any string in it has a NUL or a lone surrogate. */
export const postgresField: JsonField = (path) =>
  String.raw`(regexp_replace(body, E'\\\\u(0000|d[89a-f][0-9a-f]{2})', E'\\\\ufffd', 'g')::json #>> '{${path.replaceAll('.', ',')}}')`;
