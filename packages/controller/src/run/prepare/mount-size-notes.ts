import { isDeepStrictEqual } from 'node:util';
import type { Facts, JsonObject, Member, RunEventOf } from '@rolecall/protocol';
import type { Prepared, PreparedUse } from '../../plan/prepared.ts';
import { isUnmeasured } from '../../store/fact-values/implied-unknowns.ts';

/** One petabyte exceeds any threshold that a role may have. */
const TRIAL_SIZE = 2 ** 50;

function mountsOf({ facts }: Member): Extract<Facts['mounts'], unknown[]> {
  const { mounts } = facts as Partial<Facts>;
  return Array.isArray(mounts) ? mounts : [];
}

const unmeasuredPaths = (member: Member): string =>
  mountsOf(member)
    .filter(isUnmeasured)
    .map(({ path }) => path)
    .join(', ');

function withTrialSizes(member: Member): Member {
  if (unmeasuredPaths(member) === '') return member;
  const mounts = mountsOf(member).map((mount) => (isUnmeasured(mount) ? { ...mount, size: TRIAL_SIZE } : mount));
  return { ...member, facts: { ...(member.facts as JsonObject), mounts } };
}

/** Evaluates one host for each combination of labels and such mounts, and returns the first whose result changes. */
async function dependentMember(
  { evaluator, instances }: Prepared,
  { role, context, evaluator: own = evaluator }: PreparedUse,
): Promise<Member | undefined> {
  const affected = context?.peers.filter((peer) => unmeasuredPaths(peer) !== '') ?? [];
  if (context === null || affected.length === 0) return undefined;
  const planned = new Set(
    instances.filter((instance) => instance.context?.use === context.use).map(({ host }) => host),
  );
  const samples = new Map(
    affected
      .filter(({ name }) => planned.has(name))
      .map((peer) => [JSON.stringify([peer.labels, unmeasuredPaths(peer)]), peer]),
  );
  const trial = context.peers.map(withTrialSizes);
  const calls = role.has.includes('outputs') ? (['resources', 'outputs'] as const) : (['resources'] as const);
  for (const member of samples.values()) {
    for (const call of calls) {
      // A role that rejects the trial size depends on it too.
      const ask = (peers: Member[]) => own.ask({ call, ...context, peers, host: member.name }).catch(() => undefined);
      if (!isDeepStrictEqual(await ask(context.peers), await ask(trial))) return member;
    }
  }
  return undefined;
}

/** Warns about roles that use the size of a ZFS or network mount. It is 0 in their facts, because it is not measured. */
export async function mountSizeNotes(prepared: Prepared): Promise<readonly RunEventOf<'noted'>[]> {
  const notes: RunEventOf<'noted'>[] = [];
  for (const use of prepared.uses?.values() ?? []) {
    const member = await dependentMember(prepared, use);
    if (member === undefined) continue;
    const note = `warning: the role depends on the size of a ZFS or network mount, which is not measured and reads as 0 (on ${member.name}: ${unmeasuredPaths(member).slice(0, 500)}). Pass the size as a parameter`;
    notes.push({ event: 'noted', about: use.use, note });
  }
  return notes;
}
