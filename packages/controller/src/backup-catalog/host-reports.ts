import type { Ask, HostName } from '@rolecall/protocol';
import { BACKUP_ID, type BackupPart, backupReportPath, isBackupPart } from '@rolecall/protocol/backups/record';
import { jsonOrUndefined } from '@rolecall/roles/backup-repository';
import { z } from 'zod';
import { askHost } from '../agents/hub/ask-host.ts';
import type { Services } from '../contract/services.ts';
import { messageOf } from '../fault.ts';
import { mapWithConcurrency } from '../plan/map-with-concurrency.ts';
import { findHost } from '../store/hosts/hosts.ts';

/** An agent truncates an answer at 160 KiB. */
const CHUNK_BYTES = 100 * 1024;
const MAX_FILE_BYTES = 4 * 1024 ** 2;

export const Time = z.number().min(0).max(8e15);
const Message = z.string().max(2_000);
const Report = z.object({
  format: z.literal(1),
  location: z.string(),
  listed: Time,
  parts: z.array(z.custom<BackupPart>(isBackupPart)),
  unreadable: z.array(Message).default([]),
  failure: z.object({ id: z.string().regex(BACKUP_ID), at: Time, message: Message }).optional(),
  retentionError: Message.optional(),
});
export type HostReport = z.infer<typeof Report> & { readonly host: HostName };

const FileAnswer = z.object({ size: z.number(), content: z.string(), cut: z.unknown().optional() });
const CommandAnswer = z.object({ exitCode: z.literal(0), stdout: z.string() });

/** Returns undefined if the subject of the query does not exist. */
async function query<T>(services: Services, host: HostName, ask: Ask, schema: z.ZodType<T>): Promise<T | undefined> {
  const [answer] = services.hub.isLinked(host) ? await askHost(services, host, [ask]) : [];
  if (answer === undefined) throw new Error('it is offline');
  if (answer.is === 'unknown') throw new Error(answer.reason);
  if (answer.is === 'absent') return undefined;
  const { success, data } = schema.safeParse(answer.value);
  if (success) return data;
  throw new Error('its report could not be read');
}

export async function readHostFile(services: Services, host: HostName, path: string): Promise<string | undefined> {
  const file = await query(services, host, { ask: 'file', path }, FileAnswer);
  if (!file?.cut) return file?.content;
  if (file.size > MAX_FILE_BYTES) throw new Error(`${path} is too large`);
  let text = '';
  for (let chunk = 0; chunk * CHUNK_BYTES < file.size; chunk++) {
    const argv = ['dd', `if=${path}`, `bs=${CHUNK_BYTES}`, `skip=${chunk}`, 'count=1', 'status=none'];
    text += (await query(services, host, { ask: 'command', argv, timeoutMs: 10_000 }, CommandAnswer))?.stdout ?? '';
  }
  return text;
}

/** Reads something from each host that is still enrolled. `silent` has the hosts that failed, with the reason. */
export async function fromHosts<T>(
  { database }: Services,
  hosts: readonly HostName[],
  read: (host: HostName) => Promise<readonly T[]>,
): Promise<{ readonly found: readonly T[]; readonly silent: ReadonlyMap<string, string> }> {
  const silent = new Map<string, string>();
  const enrolled = hosts.filter((host) => findHost(database, host)?.revoked === false);
  const found = await mapWithConcurrency(enrolled, (host) =>
    read(host).catch((error: unknown) => {
      silent.set(host, `${host}: ${messageOf(error)}`);
      return [];
    }),
  );
  return { found: found.flat(), silent };
}

/** Returns what the members of a use last saw at `location`. */
export const readReports = (services: Services, hosts: readonly HostName[], use: string, location: string | null) =>
  fromHosts(services, hosts, async (host): Promise<HostReport[]> => {
    const text = await readHostFile(services, host, backupReportPath(use));
    if (text === undefined) return [];
    const { success, data } = Report.safeParse(jsonOrUndefined(text));
    if (!success) throw new Error(`${backupReportPath(use)} is damaged or from a newer release`);
    return data.location === location ? [{ ...data, host }] : [];
  });
