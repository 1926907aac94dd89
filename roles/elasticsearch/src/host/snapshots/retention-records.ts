// The SDK's retention works on a directory with the files SNAPSHOT (a manifest), SNAPSHOT.held and SNAPSHOT.released.
import type { Session } from '../session.ts';

/** File contents by name. */
type Records = ReadonlyMap<string, string>;

const isRecord = (name: string): boolean => /^rolecall-[\w.-]+$/.test(name);
const isRelease = (name: string): boolean => name.endsWith('.released');
const snapshotOf = (name: string): string => name.replace(/\.\w+$/, '');

const listRecords = async ({ run }: Session, directory: string): Promise<readonly string[]> =>
  (await run(['ls', '--literal', directory])).stdout.split('\n').filter(isRecord);

/** Replaces the files in a directory, except for those with which an operator has released a backup. */
export async function replaceRecords(session: Session, directory: string, records: Records): Promise<void> {
  const { files, run } = session;
  await run(['install', '-d', '-m', '700', directory]);
  for (const name of await listRecords(session, directory))
    if (!isRelease(name) && !records.has(name)) await files.remove(`${directory}/${name}`);
  for (const [name, content] of records) {
    const path = `${directory}/${name}`;
    if (isRecord(name) && (await files.read(path)) !== content) await files.write(path, content);
  }
  for (const name of (await listRecords(session, directory)).filter(isRelease))
    await files.remove(`${directory}/${snapshotOf(name)}.held`);
}

/** Returns the records of these snapshots. */
export async function readRecords(session: Session, directory: string, snapshots: readonly string[]): Promise<Records> {
  const records = new Map<string, string>();
  for (const name of await listRecords(session, directory))
    if (snapshots.includes(snapshotOf(name)))
      records.set(name, (await session.files.read(`${directory}/${name}`)) ?? '');
  return records;
}
