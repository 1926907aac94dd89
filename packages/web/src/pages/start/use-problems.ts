import type { LiveAnswer, Overview } from '@rolecall/protocol';
import { findProblems, type ProblemSource, type Problems } from '@rolecall/protocol/problems/find-problems';
import { useRef } from 'preact/hooks';
import { CallError, link } from '../../link/link.ts';
import { type Answer, useQuery } from '../../link/use.ts';

const MAX_AGE_MS = 60_000;
const POLL_MS = 3_000;

const api: ProblemSource = {
  call: (method, input) => link.call(method, input, { repeats: true }),
  askHosts: (question) =>
    new Promise((resolve, reject) => {
      // After a reconnect, every host answers again.
      const answers = new Map<string, LiveAnswer>();
      link.stream('query.live', () => question, {
        piece: (answer) => answers.set(answer.host, answer),
        done: () => resolve([...answers.values()]),
        fault: (fault) => reject(new CallError(fault)),
      });
    }),
};

/** Returns the problems that `controller doctor` lists. That asks every host, so it is repeated only once a minute, or if the overview changes. */
export function useProblems({ runs: _, approvals: __, ...overview }: Overview): Answer<Problems> {
  const latest = useRef('');
  latest.current = JSON.stringify(overview, (key, value) => (key === 'first' ? undefined : value));
  latest.current += overview.failed.first.map(({ mended }) => mended);
  const last = useRef<{ readonly state: string; readonly at: number; readonly problems: Problems }>(undefined);
  const load = async (): Promise<Problems> => {
    const [state, at] = [latest.current, performance.now()];
    if (last.current?.state !== state || at - last.current.at > MAX_AGE_MS)
      last.current = { state, at, problems: await findProblems(api, { cached: true }) };
    return last.current.problems;
  };
  return useQuery('problems', load, POLL_MS);
}
