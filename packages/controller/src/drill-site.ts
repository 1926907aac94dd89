/** Cannot occur in a real site name, which may not contain spaces or parentheses. */
export const DRILL_MARKER = ' (drill of ';

/** Returns the real site name, stripping the drill suffix if there is one. */
export const realSiteName = (name: string): string => name.split(DRILL_MARKER, 1).join();
