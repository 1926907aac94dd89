import { once } from 'node:events';
import { extname, join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { restoreHint } from '@rolecall/protocol/restore-hint';

/** Published packages contain JavaScript, and a clone runs the TypeScript. */
const WORKER = join(import.meta.dirname, `integrity-worker${extname(import.meta.filename)}`);

/** Runs `findDamage` in a worker thread so that the controller stays responsive. */
export async function findDamageInWorker(file: string): Promise<string | undefined> {
  const [damage] = await once(new Worker(WORKER, { workerData: file, execArgv: [] }), 'message');
  return damage as string | undefined;
}

export const damagedStore = (data: string, damage: string): ControllerError =>
  new ControllerError('damaged_store', `the store ${join(data, 'store.db')} is damaged: ${damage}`, {
    hint: restoreHint(data),
  });
