import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { newToken } from '../../auth/operators/operators.ts';
import { ageIdentity } from '../../auth/secrets/key-file.ts';
import { ADMIN_TOKEN, CA_KEY, readLocalKeys, readSecretsKey, writeLocalKeys } from '../../auth/secrets/shared-keys.ts';
import { HostCa } from '../../pki/ca/host-ca.ts';
import { ServiceCa } from '../../pki/ca/service-ca.ts';
import type { Execute } from '../../store/core/engine.ts';
import { writeDurably } from '../../store/disk/write-file.ts';
import { refuseSqliteStore } from '../../store/open-store.ts';
import { HighWaterMark } from '../../store/postgres/high-water-mark.ts';
import { checkUsable, install, isInstalled, withSession } from '../../store/postgres/installation.ts';
import { type KeyFiles, putKeyFiles, readKeyFiles } from '../../store/postgres/key-files.ts';
import { type Position, READ_LEASE } from '../../store/postgres/lease.ts';

/**
 * Checks that the database and the data directory belong together, and copies the shared keys into the directory.
 * Starts a new installation if both are empty. If a check fails, nothing is changed.
 */
export async function prepareDataDirectory(url: string, data: string): Promise<void> {
  refuseSqliteStore(data);
  const hasCa = existsSync(join(data, CA_KEY));
  const wantsNewToken = hasCa && !existsSync(join(data, ADMIN_TOKEN));
  await withSession(url, async (execute) => {
    if (!(await isInstalled(execute))) {
      if (hasCa) throw emptyDatabase(data);
      const secretsKey = await ageIdentity(join(data, 'secrets.key'));
      const keys = await generateKeys(join(data, 'new-keys'));
      await install(execute, () => putKeyFiles(execute, secretsKey, keys));
    }
    await checkUsable(execute);
    // The keys of another installation get a more precise error.
    await readKeyFiles(execute, readSecretsKey(data));
    new HighWaterMark(data).refuseSuperseded((await execute(READ_LEASE, [])).rows[0] as Position);
    await refreshKeys(execute, data);
    if (!wantsNewToken) return;
    await putKeyFiles(execute, readSecretsKey(data), new Map([[ADMIN_TOKEN, `${newToken()}\n`]]));
    await refreshKeys(execute, data);
  });
}

/** Picks up a token that another controller has replaced. A deleted file stays deleted, to request a new token. */
export async function refreshAdminToken(execute: Execute, data: string): Promise<void> {
  const token = (await readKeyFiles(execute, readSecretsKey(data))).get(ADMIN_TOKEN);
  const file = join(data, ADMIN_TOKEN);
  if (token !== undefined && existsSync(file) && readFileSync(file, 'utf8') !== token) writeDurably(file, token, 0o600);
}

const refreshKeys = async (execute: Execute, data: string): Promise<void> =>
  writeLocalKeys(data, await readKeyFiles(execute, readSecretsKey(data)));

/** Uses a scratch directory, because another controller may store its keys first. */
async function generateKeys(directory: string): Promise<KeyFiles> {
  try {
    await HostCa.open(join(directory, 'ca'));
    await ServiceCa.open(join(directory, 'services-ca'));
    return new Map([...readLocalKeys(directory), [ADMIN_TOKEN, `${newToken()}\n`]]);
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

const emptyDatabase = (data: string): ControllerError =>
  new ControllerError('wrong_database', `the database is empty, but ${data} belongs to an existing installation`, {
    hint: 'Check the database URL, repeat an interrupted migration, or restore a backup. To start a new installation, choose an empty directory with --data.',
  });
