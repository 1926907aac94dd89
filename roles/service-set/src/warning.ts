import { assert, type Declared } from '@rolecall/roles';

/** Shows a warning in the plan, using an assertion that always passes. */
export const planWarning = (name: string, warning: string): Declared =>
  assert(name, { path: '/', warning, hint: 'This check passes on every host.' });
