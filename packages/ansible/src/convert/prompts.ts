import type { Entry } from './read-task.ts';

/** The variable that lists the prompts which the user has confirmed in advance, since an apply cannot ask. */
export const CONFIRMED = 'rolecall_confirmed';

export const PROMPT_DIFFERENCE = `an apply cannot wait at a prompt: it fails if it reaches this one, unless ${CONFIRMED} lists it. It then continues at once`;

/** Returns the ID and the error message for a `pause` that waits for the user, or undefined if it only sleeps. */
export function promptOf({ seconds, minutes, prompt = 'Continue?' }: Entry) {
  if ((seconds ?? minutes) !== undefined) return undefined;
  const words = String(prompt)
    .replace(/\{[{%].*?[%}]\}/gs, ' ')
    .toLowerCase()
    .match(/[a-z\d]+/g) ?? ['continue'];
  const id = words.slice(0, 8).join('-');
  return { id, message: `${String(prompt).trim()}\nTo confirm this, add '${id}' to the variable ${CONFIRMED}` };
}
