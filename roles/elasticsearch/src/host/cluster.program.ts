// elasticsearch-member forwards these tasks, and member.sh describes them.
import { defineProgram, ProgramError } from '@rolecall/roles/program';
import { resumeAllocation, resumeAndWait, resumeIfOverdue } from './cluster/allocation.ts';
import { drain, drainPrevious } from './cluster/drain.ts';
import { empty, reportEmptied } from './cluster/empty.ts';
import { admit, isReinstated, reinstate, retire } from './cluster/exclusions.ts';
import { reportHealth } from './cluster/health.ts';
import { createDeclaredIndexes, hasDeclaredIndexes } from './cluster/indexes.ts';
import { isSettled, resumeAfterStart, settle } from './cluster/membership.ts';
import { checkJoined } from './cluster/nodes.ts';
import { isQuorumSet, setQuorum } from './cluster/quorum.ts';
import { waitForResponse } from './cluster/server.ts';
import { reindex } from './reindex/reindex.ts';
import { type Session, task, taskWithCleanup } from './session.ts';

const USAGE_ERROR = { exitCode: 2 };

function nameIn({ args: [name] }: Session): string {
  if (name) return name;
  throw new ProgramError('this task needs a name as its argument', USAGE_ERROR);
}

function nodeCount(argument = ''): number {
  if (/^\d+$/.test(argument)) return Number(argument);
  throw new ProgramError(`expected a number of nodes, but got "${argument}"`, USAGE_ERROR);
}

export default defineProgram({
  queries: {
    joined: task(({ client }) => checkJoined(client)),
    whole: task((session) => reportHealth(session, nodeCount(session.args[0]), Boolean(session.args[1]))),
    settled: task(isSettled),
    emptied: task((session) => reportEmptied(session, nameIn(session), nodeCount(session.args[1] || '1'))),
    reinstated: task(isReinstated),
    indexed: task(hasDeclaredIndexes),
    'quorum-set': task(isQuorumSet),
  },
  actions: {
    'await-answer': task(waitForResponse),
    settle: task(settle),
    'wait-whole': task((session) => resumeAndWait(session, nodeCount(session.args[0]))),
    drain: task((session) =>
      drain(session, nodeCount(session.args[0]), { allowDowntime: Boolean(process.env.ROLECALL_ALLOW_DOWNTIME) }),
    ),
    'drain-previous': task((session) => drainPrevious(session, nameIn(session), nodeCount(session.args[1]))),
    undrain: task(resumeAllocation),
    lapse: task(resumeIfOverdue),
    returned: task(resumeAfterStart),
    empty: task((session) => empty(session, nameIn(session), nodeCount(session.args[1] || '1'))),
    admit: task((session) => admit(session, nameIn(session), { unlessRetired: Boolean(session.args[1]) })),
    retire: task((session) => retire(session, nameIn(session))),
    reinstate: task(reinstate),
    index: task(createDeclaredIndexes),
    'set-quorum': task(setQuorum),
    reindex: taskWithCleanup((session) => reindex(session, nameIn(session), session.args[1])),
  },
});
