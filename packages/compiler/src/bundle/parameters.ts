import { canonical } from '@rolecall/protocol/canonical';
import type { GivenParameters } from '@rolecall/roles/evaluator';
import type { Archive } from './archive.ts';

/** A site's parameters are a module of their own, so that the controller can replace them without the site's sources. */
export const PARAMETERS_FILE = 'parameters.mjs';

/** False for bundles from 0.1.0, whose parameters are compiled in. */
export const hasReplaceableParameters = ({ files }: Archive): boolean => Object.hasOwn(files, PARAMETERS_FILE);

export function withParameters(archive: Archive, given: GivenParameters): Archive {
  const code = `export default JSON.parse(${JSON.stringify(canonical(given))});\n`;
  return { ...archive, files: { ...archive.files, [PARAMETERS_FILE]: Buffer.from(code).toString('base64') } };
}
