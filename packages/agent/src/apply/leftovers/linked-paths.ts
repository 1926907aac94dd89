import type { Host } from '@rolecall/resources';
import { commandFailed, succeeded } from '@rolecall/resources/checked';

/** Keeps each command's arguments and output small. */
const BATCH = 200;

export const isWithin = (tree: string, path: string): boolean => `${path}/`.startsWith(`${tree}/`);

async function realPaths(host: Host, paths: readonly string[]): Promise<readonly string[]> {
  const real: string[] = [];
  for (let start = 0; start < paths.length; start += BATCH) {
    const argv = ['realpath', '-mz', '--', ...paths.slice(start, start + BATCH)];
    const completed = await host.query(argv);
    if (!succeeded(completed)) throw commandFailed('failed to resolve the declared paths', argv.slice(0, 2), completed);
    real.push(...completed.stdout.split('\0').slice(0, -1));
  }
  return real;
}

/**
 * Returns one of `directories` that a symbolic link puts inside `tree`. The controller refuses the other cases, but it
 * can only compare names.
 */
export async function linkedInto(
  host: Host,
  tree: string,
  directories: readonly string[],
): Promise<string | undefined> {
  const paths = [...new Set(directories)].filter((path) => !isWithin(tree, path));
  if (paths.length === 0) return undefined;
  const [realTree = tree, ...real] = await realPaths(host, [tree, ...paths]);
  return paths[real.findIndex((path) => isWithin(realTree, path))];
}
