import { isDeepStrictEqual } from 'node:util';
import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';

/** Returns a provider's `warningsAboutEdit` for a parameter that only the creation of a resource uses. */
export const usedOnce =
  <Params>(name: keyof Params & string, hint: string) =>
  (before: Params, params: Params, state: object | undefined): readonly DiagnosticText[] =>
    state === undefined || isDeepStrictEqual(before[name], params[name])
      ? []
      : [diagnostic('setting_not_in_effect', `it already exists, so the new \`${name}\` has no effect`, hint)];
