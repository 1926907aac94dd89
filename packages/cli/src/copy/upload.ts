import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { localFile } from '../artifacts/local-file.ts';
import { sendFile } from '../artifacts/send.ts';
import type { Client } from '../client/client.ts';
import { runCopy, type Transfer } from './run-copy.ts';

const RECEIVE = readFileSync(new URL('./receive.sh', import.meta.url), 'utf8');

/** Copies a local file to hosts, by way of the controller's artifact store. Returns the exit code. */
export async function upload(client: Client, transfer: Transfer, source: string, mode = ''): Promise<number> {
  const stats = statSync(source, { throwIfNoEntry: false });
  if (stats?.isFile() !== true)
    throw new ControllerError(
      'usage',
      `${source} is missing or not a regular file. To copy a directory, pack it first.`,
    );
  const file = stats.size === 0 ? undefined : await localFile(source, undefined);
  if (file !== undefined) await sendFile(client, file, { name: 'cp', version: null, keepTitle: true }, () => {});
  const sha256 = file?.sha256 ?? createHash('sha256').digest('hex');
  const modeIfNew = (stats.mode & 0o755).toString(8);
  const argv = ['sh', '-c', RECEIVE, 'receive', sha256, transfer.path, basename(source), mode, modeIfNew];
  return runCopy(client, transfer, { argv, ...(file && { artifact: file.sha256 }) }, { write() {}, finish() {} });
}
