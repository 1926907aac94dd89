import { createHash } from 'node:crypto';
import { type Answers, refuse, valuesByHost } from '@rolecall/roles';
import type { Params } from './params.ts';
import { dataOf } from './paths.ts';

/** The lines that inspect.sh printed on a host, each split into words. */
export type Found = readonly (readonly string[])[];

export interface Decision {
  /** Identifies the code: the artifact's version, or the start of the commit. */
  readonly version: string;
  /** The name of the release's directory. */
  readonly release: string;
  /** The ref to check out, if the application comes from git. */
  readonly ref: string | null;
  readonly inspected: readonly string[];
  readonly startsTogether: true;
  /** For each host that has any, the releases in which files were written after their first start. */
  readonly held?: Readonly<Record<string, readonly string[]>>;
}

/** Before the first deployment, no host has git or the key, so the commit is not known in time to name a directory. */
const FIRST_RELEASE = 'first';

export const isCommitId = (ref: string): boolean => /^[0-9a-f]{40}$/.test(ref);

const linesOf = (found: Found, word: string): Found =>
  found.filter(([first]) => first === word).map((line) => line.slice(1));

function commitsIn(found: Found, ref: string): readonly string[] {
  const ids = new Map(linesOf(found, 'ref').map(([name, id]) => [name, id]));
  return [ref, `refs/heads/${ref}`, `refs/tags/${ref}`].flatMap((name) => ids.get(`${name}^{}`) ?? ids.get(name) ?? []);
}

/** Returns the commit of `ref`, or undefined if no host can tell yet. */
function resolve(
  { repository, ref }: NonNullable<Params['git']>,
  hosts: readonly Found[],
  isNew: boolean,
): string | undefined {
  if (isCommitId(ref)) return ref;
  const all = hosts.flat();
  const commits = [...new Set(hosts.flatMap((found) => commitsIn(found, ref)))];
  if (commits.length > 1) {
    refuse(
      `"${ref}" stands for several commits: ${commits.join(', ')}. Plan again if it has just moved, or name a commit`,
    );
  }
  if (commits.length === 1) return commits[0];
  if (linesOf(all, 'listed').length > 0)
    refuse(`${repository} has no branch or tag "${ref}". A commit needs all 40 digits`);
  if (isNew && hosts.length > 0 && linesOf(all, 'current').length === 0) return undefined;
  const reason = linesOf(all, 'unreachable')[0]?.join(' ') ?? 'no host responded';
  return refuse(
    `cannot tell where "${ref}" points in ${repository}: ${reason.trim()}. If the hosts are new, or this apply brings new credentials, set \`ref\` to a commit ID once`,
  );
}

/** A release that is built differently gets its own directory, so that the running one never changes. */
function buildSuffix({ requirements, npm, build, buildEnvironment }: Params): string {
  if (requirements === undefined && !npm && build.length === 0) return '';
  const hash = createHash('sha256').update(JSON.stringify([requirements, npm, build, buildEnvironment]));
  return `-${hash.digest('hex').slice(0, 6)}`;
}

/** Returns the commit that the hosts are running, or undefined if none has a release from git. */
function runningCommit(hosts: readonly Found[], ref: string): string | undefined {
  const heads = hosts.flatMap((found) => {
    const current = linesOf(found, 'current')[0]?.[0];
    return linesOf(found, 'release').flatMap(([name, head = '']) => (name === current && isCommitId(head) ? head : []));
  });
  const commits = [...new Set(heads)];
  // A tag identifies the commit that an unfinished rollout was deploying.
  if (commits.length > 1 && linesOf(hosts.flat(), 'ref').some(([name]) => name === `refs/tags/${ref}`))
    return undefined;
  if (commits.length > 1)
    refuse(`the hosts run different commits: ${commits.join(', ')}. Apply the site by hand first`);
  return commits[0];
}

interface Occasion {
  /** True until the use has been applied. */
  readonly isNew: boolean;
  /** Whether the run repeats the deployed version, and so must not deploy a newer commit. */
  readonly repeats?: boolean;
}

function chooseVersion(
  { git, artifact }: Params,
  hosts: readonly Found[],
  { isNew, repeats }: Occasion,
): Pick<Decision, 'version' | 'ref'> {
  if (git === undefined) return { version: artifact?.version ?? '', ref: null };
  const kept = repeats && !isCommitId(git.ref) ? runningCommit(hosts, git.ref) : undefined;
  const commit = kept ?? resolve(git, hosts, isNew);
  if (commit === undefined) return { version: FIRST_RELEASE, ref: git.ref };
  const firsts = linesOf(hosts.flat(), 'release').filter(([name]) => name?.startsWith(FIRST_RELEASE));
  const isFirst = firsts.length > 0 && firsts.every(([, head]) => head === commit);
  return { version: isFirst ? FIRST_RELEASE : commit.slice(0, 12), ref: commit };
}

/** Chooses the release, so that all hosts get the same commit. */
export function decide(use: string, params: Params, answers: Answers<Found>, occasion: Occasion): Decision {
  const found = valuesByHost(answers);
  for (const [host, lines] of found) {
    const what = linesOf(lines, 'foreign')[0]?.join(' ');
    if (what === undefined) continue;
    const advice =
      what === `the user ${use}`
        ? `Stop its processes and run "usermod --home ${dataOf(use)} ${use}" on the host`
        : 'Move it away';
    refuse(
      `${host} already has ${what}, which this role did not create. ${advice}, or use \`as\` to give ${use} another name`,
    );
  }
  const { version, ref } = chooseVersion(
    params,
    found.map(([, lines]) => lines),
    occasion,
  );
  const held = found
    .map(([host, lines]) => [host, linesOf(lines, 'held').flat()] as const)
    .filter(([, paths]) => paths.length > 0);
  return {
    version,
    ref,
    release: version + buildSuffix(params),
    inspected: found.map(([host]) => host),
    startsTogether: true,
    ...(held.length > 0 && { held: Object.fromEntries(held) }),
  };
}
