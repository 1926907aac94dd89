import {
  type Answer,
  APPLIED_ON,
  ASSUME_BLANK,
  type Ask,
  type EvaluatorAnswer,
  type EvaluatorCallOf,
  type Json,
  REPEATS,
} from '@rolecall/protocol';
import { canonical } from '@rolecall/protocol/canonical';
import type { Answered } from '../agree.ts';
import { type Asked, isAsked } from '../ask.ts';
import { RoleError } from '../error.ts';
import type { BuiltSite } from '../site.ts';
import { definitionOf, forCluster, forHost, run } from './context.ts';

/** Maximum length of a result quoted in a failure reason. The full result can be 160 KiB. */
const MAX_SHOWN = 200;

function requireQuery(value: unknown, name: string): Asked<unknown> {
  if (isAsked(value)) return value;
  throw new RoleError('bad_role', `\`${name}\` must return a query, such as ask.tcp() or ask.http()`);
}

/** Returns the `observe` queries for one host, by name. */
function observations(site: BuiltSite, call: EvaluatorCallOf<'observe'>): ReadonlyMap<string, Asked<unknown>> {
  const entries = Object.entries(definitionOf(site, call.use).observe ?? {});
  const context = forHost(call);
  return new Map(
    entries.flatMap(([name, part]) => {
      const question = run(part, context, `observe.${name}`);
      return question === null ? [] : [[name, requireQuery(question, `observe.${name}`)]];
    }),
  );
}

export const observe = (site: BuiltSite, call: EvaluatorCallOf<'observe'>): EvaluatorAnswer<'observe'> =>
  Object.fromEntries([...observations(site, call)].map(([name, { ask }]) => [name, ask]));

const TOO_LONG = 'the response exceeds 160 KiB and was truncated, so it cannot be evaluated reliably';

/** Returns true if `parse` would receive a truncated result. */
const isTruncated = ({ parses }: Asked<unknown>, value: Json): boolean =>
  parses && typeof value === 'object' && value !== null && 'cut' in value && value.cut === true;

function parsed(question: Asked<unknown> | undefined, answer: Answer): Answered<unknown> {
  if (answer.is !== 'value' || question === undefined) return answer as Answered<unknown>;
  if (isTruncated(question, answer.value)) throw new RoleError('bad_answer', TOO_LONG, { at: question.source });
  const value = question.parse(answer.value);
  return value === undefined ? { is: 'absent', reason: 'the response contains no value' } : { is: 'value', value };
}

/** Applies the role's `parse` functions to the results. The queries are evaluated again to obtain those functions. */
function answersOf(
  site: BuiltSite,
  call: EvaluatorCallOf<'decide'>,
): Record<string, Record<string, Answered<unknown>>> {
  const names = Object.keys(definitionOf(site, call.use).observe ?? {});
  const answers: Record<string, Record<string, Answered<unknown>>> = Object.fromEntries(
    names.map((name) => [name, {}]),
  );
  const whenBlank = ASSUME_BLANK in call.answers ? definitionOf(site, call.use).whenBlank : undefined;
  for (const { name: host } of call.peers) {
    const assumed = whenBlank && run(whenBlank, forHost({ ...call, host }), 'whenBlank');
    for (const [name, value] of Object.entries(assumed ?? {})) {
      const results = answers[name];
      if (results === undefined)
        throw new RoleError('bad_answer', `whenBlank returned "${name}", which is not a query in observe`);
      results[host] = { is: 'value', value };
    }
    const questions = observations(site, { ...call, call: 'observe', host });
    for (const name of names) {
      const answer = call.answers[name]?.[host];
      if (answer !== undefined) Object.assign(answers[name] ?? {}, { [host]: parsed(questions.get(name), answer) });
    }
  }
  return answers;
}

export function decide(site: BuiltSite, call: EvaluatorCallOf<'decide'>): unknown {
  const appliedOn = Object.keys(call.answers[APPLIED_ON] ?? {}).sort();
  const context = { ...forCluster(call), answers: answersOf(site, call), appliedOn, repeats: REPEATS in call.answers };
  return run(definitionOf(site, call.use).decide, context, 'decide');
}

function probeQuery(
  site: BuiltSite,
  call: EvaluatorCallOf<'probe' | 'clusterProbe' | 'judge'>,
  part: 'probe' | 'clusterProbe',
): Asked<unknown> | null {
  const result = run(definitionOf(site, call.use)[part], forHost(call), part);
  return result === null || result === undefined ? null : requireQuery(result, part);
}

export const probe = (site: BuiltSite, call: EvaluatorCallOf<'probe' | 'clusterProbe'>): Ask | null =>
  probeQuery(site, call, call.call)?.ask ?? null;

export function judged(question: Asked<unknown>, answer: Answer): EvaluatorAnswer<'judge'> {
  if (answer.is === 'absent' && question.absentHolds) return { holds: true, why: '' };
  if (answer.is !== 'value') return { holds: false, why: answer.reason };
  if (isTruncated(question, answer.value)) return { holds: false, why: TOO_LONG };
  const value = question.parse(answer.value);
  if (value === undefined) return { holds: false, why: 'the response contains no value' };
  const verdict = question.until(value);
  if (verdict === true) return { holds: true, why: '' };
  if (typeof verdict === 'object' && 'note' in verdict) return { holds: true, why: verdict.note };
  if (typeof verdict === 'object') return { holds: false, why: verdict.why, done: verdict.done };
  return { holds: false, why: verdict || `unexpected response: ${canonical(answer.value).slice(0, MAX_SHOWN)}` };
}

export function judge(site: BuiltSite, call: EvaluatorCallOf<'judge'>): EvaluatorAnswer<'judge'> {
  const question = probeQuery(site, call, call.probe);
  return question === null ? { holds: true, why: '' } : judged(question, call.answer);
}
