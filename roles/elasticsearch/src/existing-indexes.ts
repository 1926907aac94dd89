import {
  type Answers,
  ask,
  type DiagnosticText,
  diagnostic,
  programText,
  type RawAnswers,
  valuesByHost,
} from '@rolecall/roles';
import { flatten } from './live-settings.ts';
import { withClient } from './member-program.ts';
import type { Params } from './params.ts';
import { ACCOUNT } from './paths.ts';

export const PRINT_INDEXES = withClient(programText(new URL('./existing-indexes.sh', import.meta.url)));

type Indices = Params['indices'];

interface Definition {
  readonly settings?: object;
  readonly mappings?: object;
}

/** The server omits most mapping options that have their default, so only these are known to differ if it does. */
const ALWAYS_REPORTED =
  /^(?!mappings\.)|\.(type=(?!object)|analyzer=(?!default)|format=(?!strict_date)|normalizer=|dynamic=|(index|enabled)=false)/;

/** The server expands a field name with dots into nested `properties`. */
const comparable = ({ settings = {}, mappings = {} }: Definition): ReadonlyMap<string, string> =>
  new Map([
    ...flatten(settings).map(([name, value]) => [name.replace(/^index\./, ''), value] as const),
    ...flatten({ mappings }).map(([name, value]) => [name.replaceAll('.properties.', '.'), value] as const),
  ]);

function compareIndex(name: string, declared: Indices[string], existing: Definition): readonly DiagnosticText[] {
  const actual = comparable(existing);
  const expandsReplicas = (actual.get('auto_expand_replicas') ?? 'false') !== 'false';
  const counts = { number_of_shards: declared.shards, number_of_replicas: expandsReplicas ? null : declared.replicas };
  const differences = [...comparable({ ...declared, settings: { ...declared.settings, ...counts } })]
    .filter(([key, value]) => actual.has(key) || ALWAYS_REPORTED.test(`${key}=${value}`))
    .filter(([key, value]) => actual.get(key)?.toLowerCase() !== value.toLowerCase())
    .map(([key, value]) => `${key} is ${actual.get(key) ?? 'unset'}, not ${value}`);
  if (differences.length === 0) return [];
  return [
    diagnostic(
      'setting_not_in_effect',
      `indices.${name} is not in effect: ${differences.join('; ').slice(0, 200)}`,
      'the role never changes an existing index, so use the index API, reindex it, or correct the site',
    ),
  ];
}

/** Returns a warning for each index that differs from the site, or undefined if the answer is incomplete. */
export function compareIndexes(
  indices: Indices,
  { stdout }: RawAnswers['command'],
): readonly DiagnosticText[] | undefined {
  if (!stdout.endsWith('checked\n')) return undefined;
  return [...stdout.matchAll(/^(\S+) (.+)$/gm)].flatMap(([, name = '', json = '']) => {
    // The reply has another key if the name is an alias.
    const [existing] = Object.values<Definition>(JSON.parse(json));
    const declared = indices[name];
    return existing === undefined || declared === undefined ? [] : compareIndex(name, declared, existing);
  });
}

export const askIndexes = ({ indices }: Params) =>
  Object.keys(indices).length === 0
    ? null
    : ask.command(PRINT_INDEXES, {
        group: ACCOUNT,
        timeoutMs: 40_000,
        parse: (answer) => compareIndexes(indices, answer),
      });

/** Any node can answer for the cluster. */
export function indexWarnings(
  { indices }: Params,
  answers: Answers<readonly DiagnosticText[]> | undefined,
): readonly DiagnosticText[] {
  const [first] = valuesByHost(answers);
  if (first !== undefined) return first[1];
  return Object.keys(indices).length === 0
    ? []
    : [diagnostic('check_skipped', 'the existing indexes could not be checked against `indices`')];
}
