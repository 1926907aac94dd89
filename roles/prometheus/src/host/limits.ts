/** Maximum number of down targets that are listed. */
export const MAX_LISTED = 20;
