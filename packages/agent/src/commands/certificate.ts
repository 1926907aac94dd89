import { createPrivateKey, randomUUID, X509Certificate } from 'node:crypto';
import { constants } from 'node:fs';
import { lstat, open, readFile, rename, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { serverNameOf, signed } from '@rolecall/resources/certificate';
import { presented } from '../apply/renewal/presented.ts';
import { AgentError } from '../error.ts';
import { queryServiceStart } from '../host/service-start.ts';

interface UsersRequest {
  readonly path: string;
  readonly ports: readonly number[];
  readonly units: readonly string[];
}

interface InstallRequest {
  readonly path: string;
  readonly keyPath: string;
  /** The new certificate as PEM, or the properties of a self-signed one. */
  readonly next: string | Parameters<typeof signed>[0];
}

/** `agent certificate users|install JSON`: the host's part of `controller hosts remove`. */
export async function certificate([task, json = '']: readonly string[]): Promise<void> {
  if (task === 'install') return install(JSON.parse(json));
  if (task !== 'users') throw new AgentError('usage', 'usage: agent certificate users|install JSON');
  process.stdout.write(`${JSON.stringify(await users(JSON.parse(json)))}\n`);
}

/** Returns the expiry of the certificate on each port, and the running units, with whether they predate the file. */
async function users({ path, ports, units }: UsersRequest) {
  const serverName = serverNameOf(new X509Certificate(await readFile(path)));
  const writtenAt = (await stat(path)).mtimeMs;
  const bootedAt = Date.now() - Number(process.hrtime.bigint()) / 1e6;
  const checkPort = async (port: number) => {
    const found = await presented({ port, serverName });
    return {
      port,
      expiresAt: found.is === 'certificate' ? new X509Certificate(found.der).validToDate.getTime() : null,
    };
  };
  const checkUnit = async (unit: string) => {
    const start = await queryServiceStart(unit);
    return start.is === 'inactive' ? [] : [{ unit, isOlder: bootedAt + start.at / 1_000 < writtenAt }];
  };
  return { ports: await Promise.all(ports.map(checkPort)), running: (await Promise.all(units.map(checkUnit))).flat() };
}

/** Replaces a certificate atomically, and keeps its key, owner and mode. */
async function install({ path, keyPath, next }: InstallRequest): Promise<void> {
  const key = createPrivateKey(await readFile(keyPath, { flag: constants.O_RDONLY | constants.O_NOFOLLOW }));
  const pem = typeof next === 'string' ? next : signed(next, key, undefined);
  const old = await lstat(path);
  if (!old.isFile() || !new X509Certificate(pem).checkPrivateKey(key))
    throw new AgentError('not_renewed', `${path} is not a regular file with the certificate for ${keyPath}`);
  const temporary = `${path}.${randomUUID()}`;
  await using file = await open(temporary, 'wx', 0o600);
  await file.writeFile(`${pem.trim()}\n`);
  await file.chown(old.uid, old.gid);
  await file.chmod(old.mode & 0o777);
  await file.sync();
  await rename(temporary, path);
  await using directory = await open(dirname(path));
  await directory.sync();
}
