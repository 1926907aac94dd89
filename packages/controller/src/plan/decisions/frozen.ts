import type { HostName, InstanceId, Json, JsonObject, Source } from '@rolecall/protocol';
import { canonical } from '@rolecall/protocol/canonical';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { appliedFrozen } from '../../store/applied/applied.ts';
import type { Database } from '../../store/core/database.ts';
import type { Evaluator } from '../evaluator/evaluator.ts';
import type { PreparedUse, UseContext } from '../prepared.ts';

/** Returns the settings that cannot change after an instance's first start, or null if its role has none. */
export async function frozenOn(
  evaluator: Evaluator,
  { role }: Pick<PreparedUse, 'role'>,
  context: UseContext,
  host: HostName,
): Promise<JsonObject | null> {
  return role.has.includes('frozen') ? evaluator.ask({ call: 'frozen', ...context, host }) : null;
}

/** The instance that owns the settings, with all of its current and former names. */
interface Owner {
  readonly site: string;
  readonly names: readonly InstanceId[];
  readonly at: Source | null;
}

/**
 * @throws ControllerError `frozen` if the site changes a setting that has been fixed since the instance's first start
 */
export async function rejectFrozenChanges(
  database: Database,
  { site, names, at }: Owner,
  desired: JsonObject | null,
): Promise<void> {
  if (desired === null) return;
  for (const name of names) {
    const recorded = (await appliedFrozen(database, site, name)) ?? {};
    const changed = Object.keys(recorded).find((key) => key in desired && !isSame(recorded[key], desired[key]));
    if (changed === undefined) continue;
    const [oldValue, newValue] = [JSON.stringify(recorded[changed]), JSON.stringify(desired[changed])];
    const message = `cannot change ${changed} of ${name} from ${oldValue} to ${newValue} after its first start`;
    const hint = `restore ${oldValue}. The role's README says whether another value needs a new member or a new cluster`;
    throw new ControllerError('frozen', message, at === null ? { hint } : { at, hint });
  }
}

const isSame = (a: Json | undefined, b: Json | undefined): boolean => canonical(a) === canonical(b);
