/**
 * Matches the start of a suggested command, and captures the command's name. The preceding text rules out prose such
 * as "this controller runs an older release".
 */
export const HINT_START =
  /(?<=^|[`"(]|[:;| ] |\b(?:[Rr]un|[Rr]erun|[Ss]ee|[Uu]se|[Cc]heck|with|then|or|and|from|after|by) )controller (?:--standalone )?([a-z][a-z-]*)/gm;
