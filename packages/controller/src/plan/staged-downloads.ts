import type { Declared, SiteContents } from '@rolecall/protocol';
import { isHostProgram } from '@rolecall/protocol/host-programs';
import { faultOf } from '../fault.ts';
import { mapWithConcurrency } from './map-with-concurrency.ts';
import type { Prepared } from './prepared.ts';

type Included = Pick<SiteContents, 'artifacts' | 'packages'>;

function isMissing({ kind, key, params }: Declared, { artifacts, packages }: Included): boolean {
  if (kind === 'package') return params.absent !== true && !packages.some(({ name }) => name === key);
  return (
    kind === 'artifact' && !isHostProgram({ kind, key }) && !artifacts.some(({ sha256 }) => sha256 === params.sha256)
  );
}

/** Describes the packages and artifacts that an export lacks, because roles declare them only in their `stage`. */
export async function stagedDownloads(
  { instances, evaluator }: Prepared,
  included: Included,
): Promise<readonly string[]> {
  const found = await mapWithConcurrency(instances, async ({ instance, host, context, parts }) => {
    if (context === null || !parts.includes('stage')) return [];
    try {
      return (await evaluator.ask({ call: 'stage', ...context, host }))
        .filter((resource) => isMissing(resource, included))
        .map(({ kind, key }) => `${kind} ${key}, which only a stage declares (add it to the role's resources)`);
    } catch (error) {
      return [`downloads for the stage of ${instance} (${faultOf(error).message})`];
    }
  });
  return [...new Set(found.flat())].sort();
}
