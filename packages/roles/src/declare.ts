/**
 * Entry point for packages that declare resources on a role author's behalf and attribute them to the author's source
 * line.
 */
export { kinds } from '@rolecall/resources';
export { broughtKind } from './custom-kind.ts';
export type { Declared } from './declared.ts';
export { declaredAt } from './kind-function.ts';
export { placeOf } from './place.ts';
