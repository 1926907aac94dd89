const MARKER = /\u{E000}output:([a-z0-9-]+)(:text)?\u{E001}/gu;

/** Text that a shell reads as one word, and that a program does not read as an option. */
export const PLAIN_WORD = /^(?!-)[\w@%+=:,./-]+$/;

/** Returns the placeholder for the output of a runbook's step. */
export const outputMarker = (step: string, isFreeText = false): string =>
  `\u{E000}output:${step}${isFreeText ? ':text' : ''}\u{E001}`;

/** Returns the steps whose output a text refers to. */
export const outputsIn = (text: string): readonly string[] => [...text.matchAll(MARKER)].map(([, step = '']) => step);

export const fillStepOutputs = (text: string, outputOf: (step: string, isFreeText: boolean) => string): string =>
  text.replace(MARKER, (_, step: string, suffix?: string) => outputOf(step, suffix !== undefined));

/** Whether untrusted text could be mistaken for a placeholder, such as that of a secret, or contains NUL. */
export const hasReservedCharacters = (text: string): boolean => /\p{Co}/u.test(text) || text.includes('\0');
