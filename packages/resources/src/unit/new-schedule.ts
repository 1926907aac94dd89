import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import type { Host } from '../contract/host.ts';
import { showUnits } from '../host/systemctl.ts';
import type { UnitParams } from './resource.ts';

const scheduleOf = (text = ''): string => text.match(/^\s*On\w+\s*=.*$/gm)?.join() ?? '';

/** A running timer counts from its last run, so the reload can start its job. `before` is undefined for a new file. */
export async function scheduleWarnings(
  host: Host,
  { name, content }: UnitParams,
  before: string | undefined,
): Promise<readonly DiagnosticText[]> {
  if (!name.endsWith('.timer') || scheduleOf(before) === scheduleOf(content)) return [];
  const units = await showUnits(host, [name.replace('@.', '@*.')], ['ActiveState']);
  return [...units.values()].some((unit) => unit.get('ActiveState') === 'active')
    ? [diagnostic('job_may_start', 'systemd starts its job at once if the new time has passed since the last run')]
    : [];
}
