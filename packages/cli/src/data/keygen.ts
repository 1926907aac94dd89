import { writeFile } from 'node:fs/promises';
import { createRecoveryKey } from '@rolecall/controller/recovery';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Context } from '../context.ts';
import { openClient } from '../open.ts';

/** Creates a recovery key on this machine, and prints its public half. The controller never sees the private one. */
export async function generateKey(context: Context, file: string): Promise<void> {
  const { fingerprint } = await openClient(context).call('data.fingerprint', {});
  const { publicKey, text } = await createRecoveryKey(fingerprint);
  await writeFile(file, text, { flag: 'wx', mode: 0o600, flush: true }).catch((cause: NodeJS.ErrnoException) => {
    const problem = cause.code === 'EEXIST' ? 'it already exists, and backups may depend on it' : cause.message;
    throw new ControllerError('unwritable', `cannot write ${file}: ${problem}`, { cause });
  });
  context.stdout.write(`recoveryKey: '${publicKey}',\n`);
  context.stderr.write(
    `Add this line to the site's \`backups\`. Keep ${file} away from the controller and all hosts.\n`,
  );
}
