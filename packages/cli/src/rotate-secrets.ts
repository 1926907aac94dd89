import { setTimeout as sleep } from 'node:timers/promises';
import type { HostName, Input, Rotation, SecretName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { diagnostic, withDefaultCode } from '@rolecall/protocol/diagnostic';
import { type Command, Option } from 'commander';
import { type Client, RefusedError } from './client/client.ts';
import { confirm } from './confirm.ts';
import type { Context } from './context.ts';
import { EXIT } from './exit.ts';
import { pasteable } from './hints/pasteable.ts';
import { listing } from './list.ts';
import { openClient } from './open.ts';
import { printable } from './views/printable.ts';
import { table } from './views/table.ts';
import { warn } from './warn.ts';

const POLL_MS = 1_000;
const RECONNECT_TIMEOUT_MS = 120_000;

interface Options {
  readonly seenBy?: HostName;
  readonly abort?: boolean;
  readonly force?: boolean;
  readonly yes?: boolean;
}

const PROGRESS: Readonly<Record<Rotation['phase'], string>> = {
  prepare: 'checking that its roles are up to date',
  accept: 'making servers accept both values',
  switch: 'moving clients to the new value',
  revoke: 'revoking the unused value',
  'clean-up': 'cleaning up',
  done: 'rotated',
};

function statusOf({ phase, error, aborted, waitingFor, heldBy }: Rotation): string {
  if (error !== undefined)
    return `${phase === 'prepare' ? 'NOT rotated' : `stopped while ${PROGRESS[phase]}`}: ${printable(error)}`;
  if (heldBy !== undefined) return `waiting, because ${printable(heldBy)}`;
  if (waitingFor !== undefined) return `waiting for run ${waitingFor} to end`;
  return aborted && phase === 'done' ? 'aborted; it keeps its old value' : PROGRESS[phase];
}

/** Adds `rotate` and `rotations` to `controller secrets`. */
export function defineRotation(command: Command, context: Context): void {
  command
    .command('rotate [name]')
    .description('replace a password without downtime, or resume a rotation that has stopped')
    .option('--seen-by <host>', 'revoke a lost host, and rotate every secret that it has received')
    .addOption(
      new Option('--abort', 'take back a rotation that stopped before any client was moved').conflicts('seenBy'),
    )
    .addOption(new Option('--force', 'revoke a database login even if it still has sessions').conflicts('abort'))
    .option('-y, --yes', 'skip the confirmation prompt')
    .action(async (name: SecretName | undefined, options: Options) => {
      process.exitCode = await rotate(context, name, options);
    });
  listing(command.command('rotations').description('show the latest rotation of each secret'), context, {
    ask: (client) => client.call('rotations.list', {}),
    document: (rotations) => ({ schema: 'rolecall/rotations/1', rotations }),
    text: (rotations) =>
      table(
        ['SECRET', 'STARTED BY', 'STATUS'],
        rotations.map((rotation) => [rotation.name, rotation.operator, statusOf(rotation)]),
      ),
  });
}

async function rotate(
  context: Context,
  name: SecretName | undefined,
  { seenBy: host, abort = false, force = false, yes }: Options,
): Promise<number> {
  if ((name === undefined) === (host === undefined))
    throw new ControllerError('usage', 'specify either a secret or a host with --seen-by.');
  const client = openClient(context);
  if (host !== undefined) await printHolders(client, context, { host });
  if (name !== undefined && !abort) await printHolders(client, context, { name });
  const subject = name ?? `every secret that ${host} has received, after revoking that host`;
  const question = abort
    ? `Abort the rotation of ${name}?`
    : `Rotate ${subject}? The value is replaced in every role above, and clients that no site manages will be locked out.`;
  if (!yes && !(await confirm(question, context, 'rotate'))) return EXIT.refused;
  if (name !== undefined)
    await (abort ? client.call('rotations.abort', { name }) : client.call('rotations.start', { name, force }));
  const results = await watch(
    client,
    context,
    host === undefined ? [name ?? ''] : await revokeHost(client, context, host),
  );
  for (const stopped of results.filter(({ phase }) => phase !== 'done' && phase !== 'prepare'))
    context.stderr.write(pasteable(`Fix the cause, then run: controller secrets rotate ${stopped.name}\n`));
  return results.every(({ phase, aborted }) => phase === 'done' && (abort || !aborted))
    ? EXIT.success
    : EXIT.hostFailed;
}

async function printHolders(client: Client, context: Context, of: Input<'rotations.preview'>['of']): Promise<void> {
  for (const { name, servers, clients, refusal, warning } of await client.call('rotations.preview', { of })) {
    const holders = `is accepted by ${servers.join(', ')}, and used by ${clients.join(', ') || 'no other role'}`;
    context.stdout.write(`${name} ${printable(refusal === undefined ? holders : `cannot be rotated: ${refusal}`)}\n`);
    if (warning !== undefined) warn(context, name, withDefaultCode('clients_may_lose_access', warning));
  }
}

async function revokeHost(client: Client, context: Context, host: HostName): Promise<readonly string[]> {
  const { names, recordedSince } = await client.call('rotations.seenBy', { host });
  context.stdout.write(`revoked ${host}, which has received ${names.join(', ') || 'no secrets'}\n`);
  if (recordedSince !== null)
    warn(
      context,
      host,
      diagnostic(
        'check_skipped',
        `deliveries have only been recorded since ${new Date(recordedSince).toISOString()}`,
        `check for secrets that ${host} stopped using before then`,
      ),
    );
  return names;
}

/** Prints progress until each rotation is done or has stopped. They run on the controller, and survive its restart. */
async function watch(client: Client, { stdout }: Context, names: readonly string[]): Promise<readonly Rotation[]> {
  const printed = new Map<string, string>();
  for (let lastReply = performance.now(); ; await sleep(POLL_MS)) {
    const all = await client.call('rotations.list', {}).catch((error: unknown) => {
      if (error instanceof RefusedError || performance.now() - lastReply > RECONNECT_TIMEOUT_MS) throw error;
    });
    if (all === undefined) continue;
    lastReply = performance.now();
    const own = all.filter(({ name }) => names.includes(name));
    if (own.length < names.length)
      throw new ControllerError('not_found', 'the controller no longer knows this rotation. Run the command again.');
    for (const rotation of own) {
      const status = statusOf(rotation);
      if (printed.get(rotation.name) !== status) stdout.write(`${rotation.name}: ${status}\n`);
      printed.set(rotation.name, status);
    }
    if (own.every(({ phase, error }) => phase === 'done' || error !== undefined)) return own;
  }
}
