import type { InstanceId, RunId } from '@rolecall/protocol';
import { canonical } from '@rolecall/protocol/canonical';
import { capturePaths } from '@rolecall/resources/path-prior';
import { AgentError } from '../../error.ts';
import type { BoundResource } from '../engine/bound.ts';
import type { WorkDeps } from './deps.ts';

/**
 * Lets `exclusive` remove a file only while it equals its stored snapshot. The file may have been written since, and
 * a resumed assignment keeps the snapshot from before the interruption.
 */
export function withQuarantineCheck(
  bound: BoundResource,
  { run, instance }: { readonly run: RunId; readonly instance: InstanceId },
  { priors }: WorkDeps,
): BoundResource {
  const { resource, provider, instead } = bound;
  if (resource.kind !== 'exclusive' || instead !== undefined) return bound;
  const write: typeof provider.write = async (host, changes) => {
    const records = await priors.of(run, instance, false);
    const saved = records.find(
      (record) => record.resource.kind === resource.kind && record.resource.key === resource.key,
    )?.prior?.paths;
    const removeEntry = async (path: string): Promise<void> => {
      const current = (await capturePaths(host, [path]))[path];
      if (current === null || canonical(current) === canonical(saved?.[path] ?? null)) return host.removeEntry(path);
      throw new AgentError(
        'in_the_way',
        `${path} was not removed, because its current content is not in the quarantine`,
        {
          hint: 'stop the program that writes it and apply again, or list it in `except`',
        },
      );
    };
    return provider.write({ ...host, removeEntry }, changes);
  };
  return { ...bound, provider: { ...provider, write } };
}
