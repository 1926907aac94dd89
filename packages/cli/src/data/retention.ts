import { statSync } from 'node:fs';
import { join } from 'node:path';
import { dataFolder } from '@rolecall/controller/data-directory';
import { checkDisk, DEFAULT_QUOTA, lockData, openStore, storeSize, vacuum } from '@rolecall/controller/store';
import type { Output } from '@rolecall/protocol';
import { sizeText } from '@rolecall/protocol/byte-size';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { durationText } from '@rolecall/protocol/duration';
import { since } from '@rolecall/protocol/since';
import type { Context } from '../context.ts';
import { EXIT } from '../exit.ts';
import { pasteable } from '../hints/pasteable.ts';
import { openClient } from '../open.ts';
import { durationWithin } from '../options/duration.ts';
import { printable } from '../views/printable.ts';

/** Prints the size, the retention and the integrity of the store. */
export async function showStatus(context: Context, { json }: { readonly json?: boolean }): Promise<void> {
  const status = await openClient(context).call('data.status', {});
  const document = { schema: 'rolecall/data-status/1', ...status };
  context.stdout.write(`${json === true ? JSON.stringify(document) : statusLines(status).map(printable).join('\n')}\n`);
  if (status.store === null || status.store.missingBlobs > 0) process.exitCode = EXIT.changed;
}

function statusLines({ folder, check, lastPass, store }: Output<'data.status'>): readonly string[] {
  const integrity =
    check === null
      ? 'not checked: use pg_amcheck for PostgreSQL'
      : `${check.damage ?? 'ok'} (checked ${since(check.at)} ago)`;
  const head = [`directory  ${folder}`, `integrity  ${integrity}`];
  if (store === null) return head;
  const retention = store.keepMs === null ? 'forever' : durationText(store.keepMs);
  const failure = lastPass?.error == null ? '' : `, failed: ${lastPass.error}`;
  return [
    ...head,
    ...(store.missingBlobs > 0 ? [`missing    ${store.missingBlobs} blobs`] : []),
    `store      ${sizeText(store.bytes)}, of which ${sizeText(store.freeBytes)} is free`,
    `retention  ${store.hasRetention ? retention : 'not set, so all history is kept'}`,
    `pruned     ${lastPass === null ? 'not since the controller started' : `${since(lastPass.at)} ago${failure}`}`,
  ];
}

export async function setRetention(context: Context, duration: string): Promise<void> {
  const keepMs = duration === 'forever' ? null : durationWithin('the retention', duration, '1d', '36500d');
  await openClient(context).call('data.retain', { keepMs });
  context.stdout.write(
    keepMs === null
      ? 'History is kept forever.\n'
      : pasteable(
          `History older than ${durationText(keepMs)} will be deleted within six hours. To do it now, run: controller data prune\n`,
        ),
  );
}

export async function pruneNow(context: Context): Promise<void> {
  const { runs, blobs } = await openClient(context).call('data.prune', {});
  context.stdout.write(`Runs deleted: ${runs}. Unused blobs deleted: ${blobs}.\n`);
}

/** Shrinks the store of a stopped controller. */
export async function compactStore({ options, environment, stdout }: Context): Promise<void> {
  const data = dataFolder(options.data, environment);
  const file = join(data, 'store.db');
  const before = statSync(file, { throwIfNoEntry: false })?.size;
  if (before === undefined) {
    throw new ControllerError('no_controller', `there is no SQLite store in ${data}`, {
      hint: "Run this on the controller's machine, and specify its data directory with --data.",
    });
  }
  await using cleanup = new AsyncDisposableStack();
  cleanup.adopt(lockData(data), (lock) => lock.release());
  const database = cleanup.adopt(await openStore(data), (opened) => opened.close());
  const { bytes, freeBytes } = await storeSize(database);
  // SQLite writes the new content to a temporary file, and then to the write-ahead log.
  checkDisk(data, 2 * (bytes - freeBytes), { quota: DEFAULT_QUOTA, keptFree: 0 });
  await vacuum(database);
  stdout.write(`${file}: ${sizeText(before)} before, ${sizeText((await storeSize(database)).bytes)} now\n`);
}
