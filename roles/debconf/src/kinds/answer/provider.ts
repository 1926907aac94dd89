import {
  diagnostic,
  type Host,
  type Observed,
  type ParamsOf,
  type Provider,
  readTogether,
  runChecked,
} from '@rolecall/roles/provider';
import { type QuestionState, questions } from './database.ts';
import { isReceiptFor, RECEIPT_OWNER, receiptFor, receiptQuestion } from './receipt.ts';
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

const receiptOf = (params: Params): Params => ({
  ...params,
  package: RECEIPT_OWNER,
  question: receiptQuestion(params.question),
});

const selections = (params: Params): readonly string[] => [
  selection(params, params.value),
  ...(params.type === 'password' ? [selection(receiptOf(params), receiptFor(params.value))] : []),
];

function readOne({ question, value }: Params, known: ReadonlyMap<string, QuestionState>): Observed<QuestionState> {
  const state = known.get(question);
  if (state === undefined) return { is: 'absent' };
  const isUsed = state.value === '' && isReceiptFor(value, known.get(receiptQuestion(question))?.value);
  return { is: 'present', state: isUsed ? { value, seen: true } : state };
}

async function remove(host: Host, params: Params): Promise<void> {
  const known = await questions(host);
  for (const entry of [params, receiptOf(params)])
    if (known.has(entry.question)) await communicate(host, entry, `UNREGISTER ${entry.question}`);
}

async function isInstalled(host: Host, name: string): Promise<boolean> {
  // biome-ignore lint/suspicious/noTemplateCurlyInString: this is dpkg's syntax for a field
  const { stdout } = await host.query(['dpkg-query', '--show', '--showformat=${db:Status-Status}', '--', name]);
  return stdout.startsWith('installed');
}

/** Reads all answers from debconf's files in one pass, and sets them with a single command. */
export const provider: Provider<Params, QuestionState> = {
  simulates: true,
  together: true,
  want: ({ value }) => ({ value, seen: true }),
  read: (host, desired) =>
    readTogether(desired, async () => {
      const known = await questions(host);
      return desired.map((params) => readOne(params, known));
    }),
  async write(host, changes) {
    const all = changes.map(({ params }) => params);
    await runDebconf(host, describeAnswers(all), ['debconf-set-selections'], all.flatMap(selections));
  },
  // Rolecall does not reconfigure the package itself, because some, such as slapd, then start with an empty database.
  async affects(host, { params: { package: name, value }, state, going, back }) {
    if (going || back !== undefined || state?.value === value || !(await isInstalled(host, name))) return [];
    const hint = `change the package's own configuration, or back up its data and run dpkg-reconfigure ${name} after the apply`;
    return [diagnostic('setting_not_in_effect', `${name} is already installed, and does not use the new answer`, hint)];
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
