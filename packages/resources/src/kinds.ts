import * as declarations from './declarations.ts';

/**
 * Every kind there is, by its name. The type is that of a module, because the compiler then infers only the kinds that a site uses. For an
 * object literal it infers all of them.
 */
export const kinds: typeof declarations = { ...declarations };

export type Kinds = typeof kinds;
export type KnownKind = keyof Kinds;
