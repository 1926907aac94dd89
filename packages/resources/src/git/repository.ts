import { ResourceError } from '../contract/error.ts';
import type { Asker, Host } from '../contract/host.ts';
import { commandFailed, lastLines, succeeded } from '../host/checked.ts';
import type { GitParams } from './resource.ts';

const TIMEOUT_MS = 1_800_000;

/** A prompt would hang, and a plan must not refresh the index. */
const contextOf = ({ user, environment }: GitParams): Asker => ({
  user,
  environment: { GIT_TERMINAL_PROMPT: '0', GIT_OPTIONAL_LOCKS: '0', ...environment },
});

/** Returns the output of a read-only git command. Exit code 1 means "not found" for the commands that we use. */
export async function queryGit(host: Host, params: GitParams, ...args: readonly string[]): Promise<string> {
  const completed = await host.query(['git', '-C', params.path, ...args], contextOf(params));
  if (succeeded(completed) || (completed.exitCode === 1 && completed.stderr === '')) return completed.stdout.trimEnd();
  const reason = completed.timedOut ? 'timed out' : `failed: ${lastLines(completed).join(' ')}`;
  throw new ResourceError('command_failed', `git ${args[0]} in ${params.path} ${reason}`);
}

/** Runs git commands in the checkout, and stops at the first failure. */
export async function runGit(host: Host, params: GitParams, commands: readonly (readonly string[])[]): Promise<void> {
  const all = commands.map((args) => ['git', '-C', params.path, ...args]);
  const [argv, ...next] = all;
  if (argv === undefined) return;
  const completed = await host.run({ argv, next, ...contextOf(params), timeoutMs: TIMEOUT_MS });
  if (!succeeded(completed)) {
    throw commandFailed(`failed to update ${params.path}`, all[completed.reached ?? 0] ?? argv, completed);
  }
}

const isCommitId = (ref: string): boolean => /^[0-9a-f]{40}$/.test(ref);

/** Picks the commit of `ref` from the output of `git ls-remote`. */
export function commitIn(listing: string, { repository, ref }: Pick<GitParams, 'repository' | 'ref'>): string {
  const ids = new Map(listing.split('\n').map((line) => line.split('\t').reverse() as [string, string]));
  // An annotated tag has a second line for the commit behind it.
  const [commit, other] = [ref, `refs/heads/${ref}`, `refs/tags/${ref}`].flatMap(
    (name) => ids.get(`${name}^{}`) ?? ids.get(name) ?? [],
  );
  if (commit === undefined) {
    throw new ResourceError('no_ref', `${repository} has no branch or tag "${ref}". A commit needs all 40 digits.`);
  }
  if (other === undefined || other === commit) return commit;
  throw new ResourceError(
    'ambiguous_ref',
    `"${ref}" is both a branch and a tag. Use refs/heads/${ref} or refs/tags/${ref}.`,
  );
}

/** Returns the commit that `ref` stands for now. */
export async function resolveRef(host: Host, params: GitParams): Promise<string> {
  const { repository, ref } = params;
  if (isCommitId(ref)) return ref;
  return commitIn(await queryGit(host, params, 'ls-remote', '--', repository, ref, `${ref}^{}`), params);
}
