import { basename } from 'node:path';
import type { SecretName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { readSavedText } from '@rolecall/protocol/saved-text';
import { splitList, tokenGrants } from '@rolecall/protocol/token-grants';
import type { Context } from '../context.ts';
import type { Define } from '../define.ts';
import { pasteable } from '../hints/pasteable.ts';
import { listing } from '../list.ts';
import { openClient } from '../open.ts';
import { durationWithin } from '../options/duration.ts';
import { mergeSiteParameters, type ParameterOptions, parameterOptions } from '../options/site-parameters.ts';
import { defineHistory } from '../site-history.ts';
import { type Sites, sitesText } from '../views/sites-text.ts';

interface Options extends ParameterOptions {
  readonly branch: string;
  readonly path: string;
  readonly every: string;
  readonly name?: string;
  readonly signers?: string;
  readonly webhookSecret?: SecretName;
  readonly reviewed?: boolean;
  readonly on?: string;
  readonly viewOn?: string;
  readonly needsApproval?: boolean;
  readonly readFiles?: boolean;
  readonly secrets?: string[];
  readonly certificates?: string[];
}

/** `controller sites [history SITE|follow URL|sync NAME|unfollow NAME]`: lists sites and versions, and has the controller apply git branches. */
export const define: Define = (command, context) => {
  listing(command, context, {
    ask: async (client): Promise<Sites> => {
      const [followed, all] = await Promise.all([client.call('git.list', {}), client.call('sites.list', {})]);
      // A site that was only planned, or has been destroyed, has no drift status.
      return { followed, applied: all.filter(({ drift, failed }) => drift !== null || failed !== undefined) };
    },
    document: ({ followed, applied }) => ({ schema: 'rolecall/followed-sites/1', sites: followed, applied }),
    text: sitesText,
  });
  defineHistory(command, context);
  parameterOptions(command.command('follow <url>'))
    .description('plan each new commit of a branch, and apply it or request approval')
    .requiredOption('--branch <name>', 'the branch to follow')
    .option('--path <file>', 'the site file in the repository', 'site.ts')
    .option('--name <name>', "the name in this list (default: the repository's name)")
    .option('--every <duration>', 'how often to fetch', '1min')
    .option('--webhook-secret <secret>', 'the name of the secret that signs webhooks to /hooks/NAME')
    .option('--signers <file>', 'require a signature from this SSH allowed-signers file, or these armored OpenPGP keys')
    .option('--reviewed', 'stop unless the plan equals the one from plan --for-review')
    .option('--needs-approval', 'require an operator to approve each plan')
    .option('--on <expression>', 'restrict the site to these hosts, by label or name')
    .option('--view-on <expression>', 'additional hosts whose facts it may use')
    .option('--secrets <patterns>', 'secrets that it may use (default: all, or none with --on)', splitList)
    .option(
      '--certificates <patterns>',
      'certificate names besides those of its hosts (default: all, or none with --on)',
      splitList,
    )
    .option('--read-files', 'let its plans read private files before approval')
    .action((url: string, options: Options) => follow(context, url, options));
  command
    .command('sync <name>')
    .description('fetch now, resume a paused site, and try a failed, rolled-back or overridden commit again')
    .option('--override-window <reason>', 'deploy the latest commit despite windows and freezes')
    .action(async (name: string, { overrideWindow }: { readonly overrideWindow?: string }) => {
      await openClient(context).call('git.sync', { name, overrideWindow });
      context.stdout.write(pasteable(`fetching ${name}; for the result, run: controller sites --watch\n`));
    });
  command
    .command('unfollow <name>')
    .description('stop following a branch; its hosts stay as they are')
    .action(async (name: string) => {
      await openClient(context).call('git.unfollow', { name });
      context.stdout.write(`no longer following ${name}\n`);
    });
};

function readSigners(file: string): string {
  try {
    return readSavedText(file);
  } catch (cause) {
    throw new ControllerError('unreadable', `cannot read --signers: ${(cause as Error).message}`, { cause });
  }
}

async function follow(context: Context, url: string, options: Options): Promise<void> {
  const { branch, path, webhookSecret, reviewed = false } = options;
  const { name, operator } = await openClient(context).call('git.follow', {
    name:
      options.name ??
      basename(url.replaceAll(':', '/'), '.git')
        .toLowerCase()
        .replace(/[^a-z0-9]+/g, '-'),
    url,
    branch,
    path,
    webhookSecret,
    reviewed,
    parameters: mergeSiteParameters(options),
    everyMs: durationWithin('--every', options.every, '1s', '1d'),
    signers: options.signers === undefined ? undefined : readSigners(options.signers),
    grants: tokenGrants({ ...options, access: 'operate', where: options.on, approval: options.needsApproval }),
  });
  context.stdout.write(
    pasteable(`following ${name} as the operator ${operator}; for the result, run: controller sites --watch\n`),
  );
}
