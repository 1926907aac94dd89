import type { Json, UseDocument } from '@rolecall/protocol';
import { RoleError, refusals, rejectedValues } from '../error.ts';

/** Returns the path of the parameter that a rejected value equals, or that is the directory of a rejected path. */
function findParameter(given: Json, rejected: unknown, path: readonly string[] = []): string | undefined {
  if (typeof given === 'object' && given !== null) {
    return Object.entries(given)
      .map(([key, item]) => findParameter(item, rejected, [...path, key]))
      .find((found) => found !== undefined);
  }
  const isBadDirectory =
    typeof given === 'string' && /^[^/]|\/$/.test(given) && String(rejected).startsWith(`${given}/`);
  return typeof given !== 'boolean' && (given === rejected || isBadDirectory) ? path.join('.') : undefined;
}

/** Moves an error that a use's parameters caused from the role's source to the site's line. Returns others unchanged. */
export function blameUse(error: unknown, use: UseDocument | undefined): unknown {
  if (!(error instanceof RoleError) || use === undefined) return error;
  const atUse = (message: string) => new RoleError(error.code, message, { at: use.source, cause: error });
  if (error.code === 'bad_params' && (error.at === undefined || refusals.has(error))) return atUse(error.message);
  const [parameter] = (rejectedValues.get(error) ?? []).flatMap((value) => findParameter(use.params, value) ?? []);
  return parameter === undefined
    ? error
    : atUse(`${error.message} (from the parameter \`${parameter}\` of ${use.use})`);
}
