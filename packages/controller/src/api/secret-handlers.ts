import { isUtf8 } from 'node:buffer';
import { encodingOf, type SecretName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { refuseManagedSecret } from '../auth/secrets/refuse-managed.ts';
import type { Handlers } from '../contract/handler.ts';
import { recordAuditEntry } from '../store/access/audit.ts';
import { currentSecrets, makeWriteOnly, writeOnlySince } from '../store/access/secrets.ts';
import { commit } from '../store/core/commit.ts';
import { importedSecrets } from '../store/records.ts';
import type { Parts } from './parts.ts';

type SecretMethod = `secrets.${'set' | 'revert' | 'list' | 'show' | 'writeOnly' | 'remove'}`;

/** API methods for secrets. */
export const secretHandlers = (
  { database, secrets, audit, externalSecrets }: Parts,
  protectBackupKey: (name: string, value?: string) => Promise<void>,
): Handlers<SecretMethod> => ({
  'secrets.set': async ({ name, value, force }, { operator }) => {
    await refuseManagedSecret({ database, externalSecrets }, name, 'set');
    const bytes = Buffer.from(value, 'base64');
    if (!isUtf8(bytes)) {
      const encoding = encodingOf(bytes);
      throw new ControllerError('bad_secret', `the value of ${name} is not valid UTF-8`, {
        hint:
          encoding === undefined
            ? `store it as base64: base64 -w0 FILE | controller secrets set ${name}`
            : `it looks like ${encoding}: iconv -f ${encoding} -t UTF-8 FILE | controller secrets set ${name}`,
      });
    }
    if (!force) await protectBackupKey(name, bytes.toString('utf8'));
    const auditEntry = (version: number) => ({
      operator,
      verb: 'secrets.set',
      subject: `${name} (version ${version})`,
    });
    return {
      version: await secrets.set(name, bytes.toString('utf8'), (version) => [
        importedSecrets.drop(name),
        recordAuditEntry(auditEntry(version)),
      ]),
    };
  },
  'secrets.revert': async ({ name, to = secrets.current(name).version - 1, force }, { operator }) => {
    await refuseManagedSecret({ database, externalSecrets }, name, 'set');
    if (to < 1 || to >= secrets.current(name).version)
      throw new ControllerError('not_found', `the secret ${name} has no earlier version${to < 1 ? '' : ` ${to}`}`, {
        hint: 'list the current versions: controller secrets list',
      });
    const value = await secrets.valueAt(name, to);
    if (!force) await protectBackupKey(name, value);
    const version = await secrets.set(name, value, (added) => [
      importedSecrets.drop(name),
      recordAuditEntry({ operator, verb: 'secrets.revert', subject: `${name} (version ${added}, from version ${to})` }),
    ]);
    return { version, to };
  },
  'secrets.list': async () =>
    (await currentSecrets(database)).map(({ name, version, at }) => ({ name: name as SecretName, version, at })),
  'secrets.show': async ({ name }, { operator }) => {
    const since = await writeOnlySince(database);
    if (since !== undefined) {
      await audit.record({ operator, verb: 'secrets.show', subject: `${name} (refused)` });
      const day = new Date(since).toISOString().slice(0, 10);
      throw new ControllerError('write_only', `secrets on this controller have been write-only since ${day}`, {
        hint: `to replace it with a known value, run: controller secrets set ${name}`,
      });
    }
    const { version, value } = secrets.current(name);
    // Write the audit entry first, so that a value is never revealed without one.
    await audit.record({ operator, verb: 'secrets.show', subject: `${name} (version ${version})` });
    return { version, value: Buffer.from(value).toString('base64') };
  },
  'secrets.writeOnly': async (_, { operator }) => {
    const auditEntry = { operator, verb: 'secrets.writeOnly', subject: 'nobody is shown a value any more' };
    if ((await writeOnlySince(database)) === undefined)
      await commit(database, makeWriteOnly(), recordAuditEntry(auditEntry));
    return { since: (await writeOnlySince(database)) ?? Date.now() };
  },
  'secrets.remove': async ({ name, force }, { operator }) => {
    await refuseManagedSecret({ database }, name, 'remove');
    if (!force) await protectBackupKey(name);
    await audit.record({ operator, verb: 'secrets.remove', subject: name });
    return { removed: await secrets.remove(name) };
  },
});
