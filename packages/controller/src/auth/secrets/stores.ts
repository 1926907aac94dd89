import { ControllerError } from '@rolecall/protocol/controller-error';
import type { SecretStore } from '../../contract/integrations.ts';
import type { ExternalSecrets } from '../../contract/services.ts';
import { Mutex } from '../../mutex.ts';
import { recordAuditEntry } from '../../store/access/audit.ts';
import { readerOf } from './read-store.ts';
import type { Secrets } from './secrets.ts';

/** Copies values from external stores into the controller's own, where a changed value becomes a new version. */
export function externalSecrets(
  stores: readonly SecretStore[],
  secrets: Pick<Secrets, 'set' | 'look' | 'hide'>,
): ExternalSecrets {
  async function refreshFrom(store: SecretStore, names: readonly string[], operator: string): Promise<void> {
    const read = readerOf(store);
    const values = new Map<string, string>();
    for (const name of names) {
      try {
        const value = await read(name.slice(store.prefix.length));
        if (value.trim() === '') throw new Error('the value is empty');
        values.set(name, value);
      } catch (cause) {
        const reason = secrets.hide((cause as Error).message);
        throw new ControllerError(
          'secret_store',
          `cannot read the secret ${name} from its ${store.type} store: ${reason}`,
          {
            hint: `check the store with the prefix "${store.prefix}" in the controller's --integrations file`,
          },
        );
      }
    }
    for (const [name, value] of values) {
      if (secrets.look(name, (current) => current === value)) continue;
      await secrets.set(name, value, (version) => [
        recordAuditEntry({
          operator,
          verb: 'secrets.set',
          subject: `${name} (version ${version}, from ${store.type})`,
        }),
      ]);
    }
  }
  // Otherwise a slow read could overwrite a newer value.
  const locks = new Map(stores.map((store) => [store, new Mutex()]));
  return {
    has: (name) => stores.some(({ prefix }) => name.startsWith(prefix)),
    async refresh(names, operator) {
      for (const [store, lock] of locks) {
        const own = names.filter((name) => name.startsWith(store.prefix));
        if (own.length > 0) await lock.run(() => refreshFrom(store, own, operator));
      }
    },
  };
}
