import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { extname, join } from 'node:path';
import type { FollowSettings } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { type ProgramOptions, runProgram } from '../../run-program.ts';
import { install } from './install.ts';

const WORKER = join(import.meta.dirname, `build-worker${extname(import.meta.filename)}`);
const MAX_NAMED = 5;
const COMMIT_THEM = 'Commit the files that the site needs to the repository itself';

/** A commit's files in `tree`, and the paths whose content is not fetched. */
interface Checkout {
  readonly tree: string;
  readonly submodules: readonly string[];
  readonly lfsFiles: readonly string[];
}

/**
 * Returns the files that a site must not read, each with its error. Each submodule gets one, because a site that reads
 * a whole directory would silently miss the contents of an empty one.
 */
async function placeholdersIn({ tree, submodules, lfsFiles }: Checkout): Promise<readonly (readonly string[])[]> {
  const placeholderOf = (submodule: string) => join(submodule, 'unfetched-submodule');
  for (const path of submodules) await writeFile(join(tree, placeholderOf(path)), '', { flag: 'wx' });
  return [
    ...submodules.map((path) => [placeholderOf(path), `the site reads the submodule ${path}`]),
    ...lfsFiles.map((path) => [path, `${path} is in Git LFS, which is not fetched. ${COMMIT_THEM}`]),
  ];
}

/** A submodule may be the reason why a file or an import is missing. */
const submoduleNote = ({ submodules }: Checkout): string =>
  submodules.length === 0
    ? ''
    : `\nSubmodules are not fetched (${submodules.slice(0, MAX_NAMED).join(', ')}). ${COMMIT_THEM}`;

/** Bundles and type-checks a checked-out site. `scratch` is an empty directory outside the checkout. */
export async function buildCheckout(
  checkout: Checkout,
  scratch: string,
  { path, parameters }: Pick<FollowSettings, 'path' | 'parameters'>,
  options: ProgramOptions,
  warn?: (warning: string) => void,
): Promise<Uint8Array> {
  const { tree } = checkout;
  if (!existsSync(join(tree, path)))
    throw new ControllerError('no_site', `the commit has no file ${path}${submoduleNote(checkout)}`);
  const placeholders = join(scratch, 'placeholders.json');
  await writeFile(placeholders, JSON.stringify(await placeholdersIn(checkout)));
  await install(tree, path, {
    ...options,
    environment: { npm_config_cache: join(scratch, 'npm'), ...options.environment },
  });
  const output = join(scratch, 'bundle');
  const printed = await runProgram([process.execPath, WORKER, path, JSON.stringify(parameters), output, placeholders], {
    ...options,
    cwd: tree,
    environment: { XDG_CACHE_HOME: scratch },
  });
  if (!existsSync(output)) throw new ControllerError('bad_site', printed.toString().trim() + submoduleNote(checkout));
  for (const line of printed.toString().split('\n')) if (line !== '') warn?.(line);
  return readFile(output);
}
