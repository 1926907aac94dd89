import { createReadStream } from 'node:fs';
import { decryptIfSealed, type Restored, restoreBackup, verifyBackup } from '@rolecall/controller/backup';
import { dataFolder } from '@rolecall/controller/data-directory';
import { sizeText } from '@rolecall/protocol/byte-size';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { progressLine } from '../artifacts/progress.ts';
import type { Context } from '../context.ts';
import { type DatabaseOptions, databaseUrl } from '../options/database-options.ts';
import { contentsOf, withProgress } from './backup.ts';
import { keysFrom, type OpenOptions } from './keys.ts';

/** Restores a backup into a data directory and prints the next steps. */
export async function restoreData(
  context: Context,
  file: string,
  options: OpenOptions & DatabaseOptions,
): Promise<void> {
  const database = databaseUrl(options, context.environment);
  const data = dataFolder(context.options.data, context.environment);
  const reading = progressLine(context, `reading ${file}`);
  const source = decryptIfSealed(file, withProgress(readInput(file), reading.on), keysFrom(options));
  const restored = await restoreBackup(data, file, source, database).finally(reading.end);
  context.stdout.write(
    restoredText(data, restored, database === undefined ? '' : ` --database-file ${options.databaseFile ?? 'FILE'}`),
  );
}

/** Verifies a backup and the store in it. */
export async function checkBackup(context: Context, file: string, options: OpenOptions): Promise<void> {
  const reading = progressLine(context, `reading ${file}`);
  const source = decryptIfSealed(file, withProgress(readInput(file), reading.on), keysFrom(options));
  const manifest = await verifyBackup(file, source).finally(reading.end);
  context.stdout.write(`${file} is intact: ${formatTime(manifest.at)}; ${contentsOf(manifest)}\n`);
}

async function* readInput(file: string): AsyncGenerator<Uint8Array> {
  try {
    yield* file === '-' ? process.stdin : createReadStream(file);
  } catch (cause) {
    throw new ControllerError('unreadable', `cannot read ${file}: ${(cause as Error).message}`, { cause });
  }
}

const formatTime = (at: number): string => new Date(at).toISOString().replace(/\.\d+/, '');

const pluralize = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;

function restoredText(data: string, { manifest, hosts, ended, missing }: Restored, databaseFlag: string): string {
  const { at, url } = manifest;
  const address = url === null ? undefined : new URL(url);
  const serve =
    address === undefined ? '' : ` --port ${address.port || 443} --advertise ${address.hostname.replace(/[[\]]/g, '')}`;
  const lost = sizeText(missing.reduce((sum, { size }) => sum + size, 0));
  return [
    `restored the controller to ${data} as of ${formatTime(at)}, with ${pluralize(hosts, 'host')}`,
    ...ended.map(
      (run) => `run ${run} was in progress during the backup and has been ended; plan again to see what remains`,
    ),
    'any followed sites, schedules and rotations are paused; set the secrets that have changed since before you resume them',
    ...(missing.length === 0
      ? []
      : [
          `not in the backup: ${pluralize(missing.length, 'artifact')} (${lost}); add any that you need before you apply`,
        ]),
    'make sure that the old controller can never start again, then run:',
    `  controller --data ${data} serve${serve}${databaseFlag}`,
    `hosts will connect to ${url === null ? 'the previous address' : url}; if the address has changed, run this on each host:`,
    `  ${repointAgentCommand('https://NEW:PORT')}`,
    '',
  ].join('\n');
}

/**
 * Returns a shell command that points an agent of any release at a new controller URL. The agent keeps trusting the
 * same CA.
 */
export const repointAgentCommand = (url: string): string =>
  `sed -i 's|"controller": "[^"]*"|"controller": "${url}"|' /etc/rolecall/agent.json && systemctl restart rolecall-agent`;
