/**
 * Replaces the placeholder for a site's file in a hint. The CLI fills in the path that the user typed. The web console
 * does not know it, so it uses the default, and says so.
 */
export function hintText(hint: string): string {
  const filled = hint.replace(/(controller (?:plan|apply|preflight|destroy) | --site )(?:SITE|FILE)\b/g, '$1site.ts');
  return filled === hint ? hint : `(assuming that the site's file is site.ts) ${filled}`;
}
