import type { Measured, PreflightFinding, SiteDocument } from '@rolecall/protocol';
import type { Services } from '../../contract/services.ts';
import type { Evaluator } from '../evaluator/evaluator.ts';
import type { Part, PlanDeps } from '../index.ts';
import { withKnownSecrets, withoutHiddenFacts } from './in-scope.ts';
import { measureLive } from './measure.ts';
import { measureStored } from './measure-hosts.ts';
import { omittedFacts } from './omitted-facts.ts';
import { withRefreshedClocks } from './refresh-clocks.ts';
import { preflightSelection } from './selection.ts';
import { subjectFrom } from './subject-from.ts';

export { addsRepository } from './adds-repository.ts';
export { preflightJoiningHosts } from './joining-hosts.ts';
export { inlineFixesHint, refusalOf, sentenceOf } from './refusal.ts';

/** The findings of a preflight, and the data that they are based on. */
export interface Preflight {
  readonly site: SiteDocument;
  readonly measured: Measured;
  readonly findings: readonly PreflightFinding[];
}

/** Source of the measurements: live queries, stored facts, or a given document. */
export type From = 'live' | 'stored' | Measured;

/** Checks the requirements of the uses that `part` selects, without changing anything. */
export async function runPreflight(
  { services }: PlanDeps,
  evaluator: Evaluator,
  from: From,
  part: Part = {},
): Promise<Preflight> {
  const site = withKnownSecrets(await evaluator.ask({ call: 'site' }), services.scope);
  const known = typeof from === 'string' ? await stored(services, site) : from;
  const subject = await subjectFrom(evaluator, site, known);
  const measured = from === 'live' ? await measureLive(services, subject) : known;
  const findings = await preflightSelection({ ...subject, measured }, part);
  const omitted = typeof from === 'string' ? [] : omittedFacts(subject);
  return { site, measured, findings: withoutHiddenFacts([...findings, ...omitted], site, services.scope) };
}

/**
 * Returns the stored measurements. If the site depends on clocks, the facts of unsynchronised hosts are refreshed
 * first.
 */
async function stored(services: Services, site: SiteDocument): Promise<Measured> {
  const measured = await measureStored(services, site);
  if (site.wants?.clockSpreadMs === undefined) return measured;
  return { ...measured, hosts: await withRefreshedClocks(services, measured.hosts) };
}
