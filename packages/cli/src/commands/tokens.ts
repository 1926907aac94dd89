import type { Access, Grant, Output } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { grantsText } from '@rolecall/protocol/grant-text';
import { since } from '@rolecall/protocol/since';
import { splitList, type TokenSettings, tokenGrants, tokenSettings } from '@rolecall/protocol/token-grants';
import { type Command, Option } from 'commander';
import type { Context } from '../context.ts';
import type { Define } from '../define.ts';
import { listing } from '../list.ts';
import { openClient } from '../open.ts';
import { aliasOption } from '../options/aliases.ts';
import { durationWithin } from '../options/duration.ts';
import { table } from '../views/table.ts';

interface RightOptions {
  readonly secrets?: string;
  readonly runbooks?: string;
  readonly certificates?: string;
  readonly viewOn?: string;
  readonly approve?: boolean;
  readonly readFiles?: boolean;
}

interface Options extends RightOptions {
  readonly access: Access;
  readonly ttl?: string;
  readonly on?: string;
  readonly methods?: string;
  readonly needsApproval?: true;
}

/** `controller tokens [create|update|list|revoke]`: manages operator tokens. */
export const define: Define = (command, context) => {
  const access = new Option(
    '--access <level>',
    'view: read-only; operate: plan, apply, run commands; admin: everything',
  )
    .choices(['view', 'operate', 'admin'])
    .makeOptionMandatory();
  const create = command
    .command('create <name>')
    .description('create a token and print it once; its name appears in the audit log')
    .addOption(access)
    .option('--on <expression>', 'restrict to these hosts, by label or name, for example "label.tier = web"')
    .option('--methods <methods>', 'allow only these API methods besides viewing, for example runs.start,runs.cancel')
    .option('--needs-approval', "require another operator to approve this token's plans");
  aliasOption(create, '--role', '--access');
  aliasOption(create, '--verbs', '--methods');
  addRights(create)
    .option('--ttl <duration>', 'token lifetime, for example 30d (default: until revoked)')
    .action(async (name: string, options: Options) => {
      const ttlMs = options.ttl === undefined ? null : durationWithin('--ttl', options.ttl, '1s', '3660d');
      const grants = grantsOf(options);
      const input = { name, ttlMs, ...(grants === undefined ? { access: options.access } : { grants }) };
      const { token, expires, hosts } = await openClient(context).call('tokens.create', input);
      const until = expires === null ? 'until revoked' : `until ${new Date(expires).toISOString()}`;
      const may = grants === undefined ? options.access : grantsText(grants);
      if (hosts !== undefined) context.stderr.write(matchCountText(hosts));
      context.stderr.write(`${name} may ${may}, ${until}. Save the token now; it will not be shown again:\n`);
      context.stdout.write(`${token}\n`);
    });
  aliasOption(create, '--expires', '--ttl');
  addRights(command.command('update <name>').description("change a token's permissions, but not its value"))
    .option('--no-approve', 'remove permission to approve plans')
    .option('--no-read-files', 'remove permission to read files')
    .action((name: string, options: RightOptions) => update(context, name, options));
  for (const listCommand of [
    command,
    command.command('list').description('list token names, access and last use, but not their values'),
  ]) {
    listing(listCommand, context, {
      ask: (client) => client.call('tokens.list', {}),
      document: (tokens) => ({ schema: 'rolecall/tokens/1', tokens }),
      text: (tokens) => table(['NAME', 'ACCESS', 'VALIDITY', 'LAST USED'], tokens.map(asRow)),
    });
  }
  command
    .command('revoke <name>')
    .description('revoke a token immediately')
    .action(async (name: string) => {
      const { revoked } = await openClient(context).call('tokens.revoke', { name });
      // A mistyped name must fail, because the intended token is still valid.
      if (!revoked) await requireToken(context, name);
      context.stdout.write(revoked ? `revoked ${name}\n` : `${name} was already revoked\n`);
    });
};

/** Options that `create` and `update` share. */
const addRights = (command: Command): Command =>
  command
    .option(
      '--secrets <patterns>',
      'secrets that it may use and list, for example "staging/*" (default: all, or none with --on)',
    )
    .option(
      '--certificates <patterns>',
      'certificate names besides those of its hosts, for example "*.staging.example.net,10.1.0.0/16" (default: all, or none with --on)',
    )
    .option('--runbooks <names>', 'allow these runbooks and nothing else; needs the access level operate')
    .option('--view-on <expression>', 'additional hosts that it may only view, so that its sites can use their facts')
    .option('--approve', "may approve other operators' plans (admins always may)")
    .option(
      '--read-files',
      'may read file contents in diffs and live queries (implied if it can apply without approval)',
    );

/** Returns only the settings that were given as options. */
function rightsOf({
  secrets,
  certificates,
  viewOn,
  approve,
  readFiles,
  runbooks,
}: RightOptions): Partial<TokenSettings> {
  return {
    ...(runbooks === undefined ? {} : { runbooks: splitList(runbooks) }),
    ...(secrets === undefined ? {} : { secrets: splitList(secrets) }),
    ...(certificates === undefined ? {} : { certificates: splitList(certificates) }),
    ...(viewOn === undefined ? {} : { viewOn: viewOn || undefined }),
    ...(approve === undefined ? {} : { approve }),
    ...(readFiles === undefined ? {} : { readFiles }),
  };
}

/** Returns undefined for a plain access level, which older controllers understand too. */
function grantsOf(options: Options): Grant[] | undefined {
  const { access, on: where, methods, needsApproval: approval } = options;
  const limits = { access, where, approval, verbs: methods === undefined ? undefined : splitList(methods) };
  const grants = tokenGrants({ ...limits, ...rightsOf(options) });
  return grantsText(grants) === access ? undefined : grants;
}

async function requireToken(context: Context, name: string): Promise<Output<'tokens.list'>[number]> {
  const token = (await openClient(context).call('tokens.list', {})).find((row) => row.name === name);
  if (token !== undefined) return token;
  throw new ControllerError('not_found', `there is no token named ${name}.`, {
    hint: 'list them: controller tokens list',
  });
}

async function update(context: Context, name: string, options: RightOptions): Promise<void> {
  const changed = rightsOf(options);
  if (Object.keys(changed).length === 0) {
    throw new ControllerError('malformed', 'nothing to update.', {
      hint: 'list the options: controller tokens update --help',
    });
  }
  const client = openClient(context);
  const token = await requireToken(context, name);
  const settings = tokenSettings(token.grants);
  if (settings === undefined) {
    throw new ControllerError('ambiguous', `token ${name} has several grants: ${grantsText(token.grants)}`, {
      hint: 'replace them with the API method tokens.update',
    });
  }
  const grants = tokenGrants({ ...settings, ...changed });
  await client.call('tokens.update', { name, grants });
  context.stdout.write(`${name} may ${grantsText(grants)}\n`);
}

/** Reports how many hosts a scope matches. Matching none is probably a mistake. */
const matchCountText = (hosts: number): string =>
  hosts === 0
    ? 'no hosts currently match; only labels set by an admin (controller hosts label) count, not labels from a site\n'
    : `currently matches ${hosts === 1 ? '1 host' : `${hosts} hosts`}\n`;

const asRow = ({ name, grants, expires, lastUsed, revoked }: Output<'tokens.list'>[number]): string[] => [
  name,
  grantsText(grants),
  stateOf(revoked, expires),
  lastUsed === null ? 'never' : since(lastUsed),
];

function stateOf(revoked: number | null, expires: number | null): string {
  if (revoked !== null) return 'revoked';
  if (expires === null) return 'until revoked';
  const at = new Date(expires).toISOString();
  return expires <= Date.now() ? `expired ${at}` : `until ${at}`;
}
