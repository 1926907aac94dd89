let collected: unknown[] | undefined;

/** Evaluates a play and returns its errors. A task that fails is omitted, so that the later ones are checked too. */
export function collectTaskErrors(evaluate: () => void): readonly unknown[] {
  const errors: unknown[] = [];
  collected = errors;
  attemptTask(evaluate);
  collected = undefined;
  return errors;
}

/** Throws the error, except within `collectTaskErrors`. */
export function failTask(error: unknown): void {
  if (collected === undefined) throw error;
  collected.push(error);
}

export function attemptTask(declare: () => void): void {
  try {
    declare();
  } catch (error) {
    failTask(error);
  }
}
