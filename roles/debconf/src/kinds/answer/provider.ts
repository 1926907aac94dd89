import { type Host, type ParamsOf, type Provider, readTogether, runChecked } from '@rolecall/roles/provider';
import { type QuestionState, questions } from './database.ts';
import type { answer } from './resource.ts';

type Params = ParamsOf<typeof answer>;

const TIMEOUT_MS = 60_000;
const LOCKED_HINT =
  'The debconf database is locked while a package is being installed. Try again when that has finished.';

/**
 * Runs a debconf tool with `lines` on stdin. An answer may be a password, so it must not appear in the process list.
 */
async function runDebconf(host: Host, what: string, argv: readonly string[], lines: readonly string[]): Promise<void> {
  const input = lines.map((line) => `${line}\n`).join('');
  await runChecked(host, `${what} could not be set`, { argv, input, timeoutMs: TIMEOUT_MS }, LOCKED_HINT);
}

const selection = ({ package: owner, question, type }: Params, value: string): string =>
  `${owner} ${question} ${type} ${value}`;

const describeAnswers = (all: readonly Params[]): string =>
  all.length === 1 ? `the answer to ${all[0]?.question}` : `${all.length} answers`;

const communicate = (host: Host, params: Params, line: string): Promise<void> =>
  runDebconf(host, describeAnswers([params]), ['debconf-communicate', params.package], [line]);

async function remove(host: Host, params: Params): Promise<void> {
  if (!(await questions(host)).has(params.question)) return;
  await communicate(host, params, `UNREGISTER ${params.question}`);
}

/** Reads all answers from debconf's files in one pass, and sets them with a single command. */
export const provider: Provider<Params, QuestionState> = {
  simulates: true,
  together: true,
  want: ({ value }) => ({ value, seen: true }),
  read: (host, desired) =>
    readTogether(desired, async () => {
      const known = await questions(host);
      return desired.map(({ question }) => {
        const state = known.get(question);
        return state === undefined ? { is: 'absent' } : { is: 'present', state };
      });
    }),
  async write(host, changes) {
    const all = changes.map(({ params }) => params);
    const lines = all.map((params) => selection(params, params.value));
    await runDebconf(host, describeAnswers(all), ['debconf-set-selections'], lines);
  },
  remove,
  async capture(host, { question }) {
    const { value, seen } = (await questions(host)).get(question) ?? { value: null, seen: null };
    return { state: { value, seen } };
  },
  async restore(host, params, { state = {} }) {
    const { value, seen } = state;
    if (typeof value !== 'string') return remove(host, params);
    await runDebconf(host, describeAnswers([params]), ['debconf-set-selections'], [selection(params, value)]);
    if (seen !== true) await communicate(host, params, `FSET ${params.question} seen false`);
  },
};
