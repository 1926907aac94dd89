import type { Approval, RunEventOf, RunId } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { since } from '@rolecall/protocol/since';
import type { Context } from '../context.ts';
import type { Define } from '../define.ts';
import { listing } from '../list.ts';
import { openClient } from '../open.ts';
import { aliasOption } from '../options/aliases.ts';
import { type ApplyOptions, applyOptions } from '../options/plan-options.ts';
import { askForApproval } from '../runs/ask-for-approval.ts';
import { confirmAndApply } from '../runs/confirm-and-apply.ts';
import { digestOf } from '../runs/plan-digest.ts';
import { readPlan } from '../runs/plan-run.ts';
import { printable } from '../views/printable.ts';
import { table } from '../views/table.ts';
import { warn } from '../warn.ts';

/** Maximum number of approvals to list. */
const LIST_LIMIT = 1_000;

interface Options {
  readonly all?: boolean;
}

/**
 * `controller approvals [ask|approve|refuse|withdraw PLAN]`: manages requests for a second operator to approve a plan.
 */
export const define: Define = (command, context) => {
  listing(command.option('--all', 'include closed and expired requests'), context, {
    ask: (client, { all }: Options) => client.call('approvals.list', { open: all !== true, limit: LIST_LIMIT }),
    document: (approvals) => ({ schema: 'rolecall/approvals/1', approvals }),
    text: (approvals) =>
      table(['PLAN', 'SITE', 'HOSTS', 'REQUESTED BY', 'AGE', 'STATE', 'REASON'], approvals.map(asRow)),
  });
  const ask = command
    .command('ask <plan>')
    .description('request approval for a plan (see controller runs for IDs)')
    .option('--reason <text>', 'the reason for the change, shown to the approver')
    .action((plan: string, { reason }: { readonly reason?: string }) =>
      askForApproval(openClient(context), context, plan as RunId, reason),
    );
  aliasOption(ask, '--why', '--reason');
  applyOptions(command.command('approve <plan>'))
    .description('review a pending plan and apply it, unless it is out of date')
    .action((plan: string, options: ApplyOptions) => approve(context, plan as RunId, options));
  const refuse = command
    .command('refuse <plan>')
    .description('reject a pending plan')
    .requiredOption('--reason <text>', 'the reason for rejecting it, shown to the requester')
    .action(async (plan: string, { reason }: { readonly reason: string }) => {
      const { operator } = await openClient(context).call('approvals.refuse', { plan: plan as RunId, why: reason });
      context.stdout.write(`rejected ${plan}; ${operator} can see the reason\n`);
    });
  aliasOption(refuse, '--why', '--reason');
  command
    .command('withdraw <plan>')
    .description('withdraw your own request')
    .action(async (plan: string) => {
      await openClient(context).call('approvals.withdraw', { plan: plan as RunId });
      context.stdout.write(`withdrew the request for ${plan}\n`);
    });
};

const asRow = ({ plan, site, hosts, operator, asked, state, why, settledBy, reason }: Approval): string[] => [
  ...[plan, site, String(hosts), operator, since(asked)],
  settledBy === null ? state : `${state} by ${settledBy}`,
  printable(reason ?? why ?? ''),
];

const overridesIn = ({ overrideWindow, allowDowntime, skips = [] }: RunEventOf<'created'>): readonly string[] => [
  ...(overrideWindow === undefined ? [] : [`ignores maintenance windows and freezes: ${printable(overrideWindow)}`]),
  ...(allowDowntime ? ['allows downtime'] : []),
  ...(skips.length === 0 ? [] : [`skips preflight checks: ${skips.join(', ')}`]),
];

async function approve(context: Context, plan: RunId, options: ApplyOptions): Promise<void> {
  const client = openClient(context);
  const [asked] = await client.call('approvals.list', { plan, open: true, limit: 1 });
  if (asked === undefined) {
    throw new ControllerError('not_open', `no pending approval request for ${plan}`, {
      hint: 'to list pending requests, run: controller approvals',
    });
  }
  const read = await readPlan(client, context, plan);
  const { created } = read.view;
  if (created === undefined) throw new ControllerError('no_plan', `plan ${plan} not found`);
  const digest = await digestOf(client, plan);
  const { intent, bundle, limit, resumes } = created;
  const made = { request: { intent, bundle, limit, resumes, simulate: false }, run: plan, expects: digest, ...read };
  const why = asked.why === null ? '' : `: ${printable(asked.why)}`;
  context.stderr.write(
    `${asked.operator} requested approval for ${asked.hosts} ${asked.hosts === 1 ? 'host' : 'hosts'}${why}\n`,
  );
  for (const override of overridesIn(created))
    warn(context, created.site, diagnostic('safety_overridden', `this plan ${override}`));
  const begin = () => client.call('approvals.approve', { plan, digest });
  const { code } = await confirmAndApply(client, context, made, {
    ...options,
    question: 'Approve and apply these changes?',
    begin,
  });
  process.exitCode = code;
}
