const STRING = /"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|`[^`]*`/.source;
const MATCHERS = `\\{(?:${STRING}|[^}"'\`])*\\}`;

/** The parts of PromQL that contain words but select nothing, in the order in which they must be tried. */
const OTHER = [
  STRING,
  /#.*|\[[^\]]*\]|\d[\w.]*/.source,
  /(?:by|without|on|ignoring|group_left|group_right)\s*\([^)]*\)/.source,
  /(?:and|or|unless|bool|offset|atan2|group_left|group_right|inf|nan)(?![\w:])/.source,
  // Functions and aggregations.
  /\w+(?=\s*\(|\s+(?:by|without)\b)/.source,
].join('|');

const TOKEN = new RegExp(`${OTHER}|([a-z_:][\\w:]*(?:\\s*${MATCHERS})?|${MATCHERS})`, 'gi');

/** Returns the distinct series selectors in a valid PromQL query, such as `up{job="shop"}`. */
export const selectorsIn = (query: string): readonly string[] => [
  ...new Set([...query.matchAll(TOKEN)].flatMap(([, selector]) => selector ?? [])),
];
