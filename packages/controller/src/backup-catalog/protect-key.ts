import { secretsIn } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { hasKey } from '@rolecall/roles/backup-repository';
import type { Services } from '../contract/services.ts';
import { listingName, listings } from '../stored-backups/records.ts';
import type { StatefulUses } from './stateful-uses.ts';

const GENERATED = /^backups\/[^/]+\/[^/]+\/(key|id)$/;

/**
 * Refuses to replace a secret with `value`, or to remove it, if backups are encrypted with it.
 * @throws ControllerError `backup_key`
 */
export async function protectKey(
  { database, secrets }: Services,
  uses: StatefulUses,
  name: string,
  value?: string,
): Promise<void> {
  if (secrets.look(name, (current) => current === value) !== false) return;
  // A timer may have taken the first backup since the repository was listed.
  const applied = (await uses.applied())
    .filter(({ settings }) => secretsIn(settings?.key ?? '').some((key) => key === name))
    .map(({ site, use, settings }) => listingName(site, use, settings));
  const stored = await listings.list(database);
  const former = stored.filter(({ keys, parts }) => keys.includes(name) && parts.length > 0);
  // Putting the original key back loses nothing.
  const isLost = (listing: string): boolean => {
    const owner = stored.find((other) => other.name === listing)?.owner;
    return owner === undefined || value === undefined || !hasKey(owner, value.trim());
  };
  const affected = [...new Set([...applied, ...former.map((listing) => listing.name)])];
  // A failed apply may have installed a timer that the controller knows nothing about.
  if (!(affected.length > 0 ? affected.some(isLost) : GENERATED.test(name))) return;
  throw new ControllerError('backup_key', `backups depend on the secret ${name}, and may be unusable without it`, {
    hint: `keep a copy (controller secrets show ${name}), then repeat the command with --force`,
  });
}
