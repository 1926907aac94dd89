let collected: unknown[] | undefined;

/** Evaluates a play and returns its errors. A task that fails is omitted, so that the later ones are checked too. */
export function collectTaskErrors(evaluate: () => void): readonly unknown[] {
  const errors: unknown[] = [];
  collected = errors;
  attemptTask(evaluate);
  collected = undefined;
  return errors;
}

export const isCollectingErrors = (): boolean => collected !== undefined;

/** Throws the error, except within `collectTaskErrors`. */
export function failTask(error: unknown): void {
  if (collected === undefined) throw error;
  collected.push(error);
}

/** Within `collectTaskErrors`, returns undefined after an error. */
export function attemptTask<Value>(work: () => Value): Value | undefined {
  try {
    return work();
  } catch (error) {
    failTask(error);
    return undefined;
  }
}
