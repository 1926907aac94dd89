import { isUtf8 } from 'node:buffer';
import type { SecretName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { MIN_REDACTED_LENGTH } from '@rolecall/protocol/limits';
import { trimSavedValue } from '@rolecall/protocol/saved-text';
import { since } from '@rolecall/protocol/since';
import { confirm } from '../confirm.ts';
import type { Define } from '../define.ts';
import { EXIT } from '../exit.ts';
import { listing } from '../list.ts';
import { openClient } from '../open.ts';
import { wholeNumber } from '../options/whole-number.ts';
import { defineRotation } from '../rotate-secrets.ts';
import { printable } from '../views/printable.ts';
import { table } from '../views/table.ts';
import { warn } from '../warn.ts';

/** The store's size limit for a secret. */
const MAX_BYTES = 32 * 1024;
/** The most that trimming can remove: a byte order mark and a CRLF. */
const MAX_TRIMMED_BYTES = 5;

/** `controller secrets set NAME < FILE`, `revert NAME`, `list`, `show NAME`, `write-only`, `remove NAME`. */
export const define: Define = (command, context) => {
  command
    .command('set <name>')
    .description('store a value from standard input, stripping any byte order mark and one trailing newline')
    .option('--raw', 'store the input unchanged')
    .option('--force', 'replace it even if backups are encrypted with it')
    .action(async (name: string, { raw = false, force }: { readonly raw?: boolean; readonly force?: boolean }) => {
      const value = await valueFromInput(raw);
      const { version } = await openClient(context).call('secrets.set', {
        name: name as SecretName,
        value: value.toString('base64'),
        force,
      });
      context.stdout.write(`stored ${name} (version ${version})\n`);
      if (value.toString().length < MIN_REDACTED_LENGTH)
        warn(
          context,
          name,
          diagnostic(
            'secret_not_redacted',
            `it is shorter than ${MIN_REDACTED_LENGTH} characters, so it is not redacted from output and logs`,
          ),
        );
    });
  command
    .command('revert <name>')
    .description('restore an earlier value without showing it; hosts get it with the next apply')
    .option('--to <version>', 'the version to restore (default: the previous one)')
    .option('--force', 'replace it even if backups are encrypted with it')
    .action(async (name: string, options: { readonly to?: string; readonly force?: boolean }) => {
      const { version, to } = await openClient(context).call('secrets.revert', {
        name: name as SecretName,
        to: options.to === undefined ? undefined : wholeNumber('--to', options.to, 1_000_000),
        force: options.force,
      });
      context.stdout.write(`stored ${name} (version ${version}) with the value of version ${to}\n`);
    });
  for (const listCommand of [
    command,
    command.command('list').description('list names, versions and ages, but no values'),
  ]) {
    listing(listCommand, context, {
      ask: (client) => client.call('secrets.list', {}),
      document: (secrets) => ({ schema: 'rolecall/secrets/1', secrets }),
      text: (secrets) =>
        table(
          ['SECRET', 'VERSION', 'AGE'],
          secrets.map(({ name, version, at }) => [name, String(version), since(at)]),
        ),
    });
  }
  command
    .command('show <name>')
    .description("print a secret's value (admins only); recorded in the audit log")
    .option('--raw', 'print the exact bytes, even to a pipe or file')
    .action(async (name: string, { raw = false }: { readonly raw?: boolean }) => {
      if (!raw && context.stdout.isTTY !== true) {
        throw new ControllerError('usage', `refusing to print ${name}: standard output is not a terminal`, {
          hint: `to print it anyway, run: controller secrets show ${name} --raw`,
        });
      }
      const { value } = await openClient(context).call('secrets.show', { name: name as SecretName });
      const bytes = Buffer.from(value, 'base64');
      context.stdout.write(raw ? bytes : `${printable(bytes.toString('utf8'))}\n`);
    });
  command
    .command('write-only')
    .description('prevent anyone from reading secret values; this cannot be undone')
    .option('-y, --yes', 'skip the confirmation prompt')
    .action(async ({ yes }: { readonly yes?: boolean }) => {
      const question =
        'No one will be able to read secrets from this controller, and only its own token will be able to back it up. ' +
        'This cannot be undone.';
      if (yes !== true && !(await confirm(question, context, 'write-only'))) {
        process.exitCode = EXIT.refused;
        return;
      }
      const { since } = await openClient(context).call('secrets.writeOnly', {});
      context.stdout.write(`secrets are write-only as of ${new Date(since).toISOString()}\n`);
    });
  defineRotation(command, context);
  command
    .command('remove <name>')
    .description('delete a secret')
    .option('--force', 'delete it even if backups are encrypted with it')
    .action(async (name: string, { force }: { readonly force?: boolean }) => {
      const { removed } = await openClient(context).call('secrets.remove', { name: name as SecretName, force });
      if (!removed)
        throw new ControllerError('not_found', `there is no secret named ${name}.`, {
          hint: 'list them: controller secrets list',
        });
      context.stdout.write(`removed ${name}\n`);
    });
};

async function valueFromInput(raw: boolean): Promise<Buffer> {
  if (process.stdin.isTTY === true) {
    throw new ControllerError(
      'usage',
      'pass the secret on standard input, which keeps it out of shell history and process lists',
      {
        hint: 'for example: controller secrets set redis/password < password.txt',
      },
    );
  }
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of process.stdin) {
    chunks.push(chunk);
    size += chunk.length;
    if (size > MAX_BYTES + MAX_TRIMMED_BYTES)
      throw new ControllerError('usage', `the secret exceeds the limit of ${MAX_BYTES} bytes`);
  }
  const input = Buffer.concat(chunks);
  // Pass other encodings through. The controller rejects them and explains how to convert them.
  const value = raw || !isUtf8(input) ? input : Buffer.from(trimSavedValue(input.toString('utf8')));
  if (value.length > MAX_BYTES)
    throw new ControllerError('usage', `the secret exceeds the limit of ${MAX_BYTES} bytes`);
  if (value.length === 0) throw new ControllerError('usage', 'cannot store an empty secret: standard input was empty');
  return value;
}
