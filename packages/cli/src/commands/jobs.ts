import type { JobName, Output, UseName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { since } from '@rolecall/protocol/since';
import type { Context } from '../context.ts';
import type { Define } from '../define.ts';
import { listing } from '../list.ts';
import { openClient } from '../open.ts';
import { commandWithAlias } from '../options/aliases.ts';
import { siteNameOption } from '../options/site-options.ts';
import { table } from '../views/table.ts';

interface SettleOptions {
  readonly siteName?: string;
}

/** `controller jobs [done|retry USE.JOB]`: lists job results, or resolves a job whose result is unknown. */
export const define: Define = (command, context) => {
  listing(command, context, {
    ask: (client) => client.call('jobs.list', {}),
    document: (jobs) => ({ schema: 'rolecall/jobs/1', jobs }),
    text: (jobs) => table(['JOB', 'SITE', 'STATE', 'KEY', 'HOST', 'RUN', 'AGE'], jobs.map(asRow)),
  });
  siteNameOption(command.command('done <job>'))
    .description('mark a job as done, so that it does not run again with the same key')
    .action((job: string, options: SettleOptions) => settle(context, job, 'done', options));
  for (const retry of commandWithAlias(command, 'retry <job>', 'again <job>')) {
    siteNameOption(retry)
      .description('rerun a job on the next apply')
      .action((job: string, options: SettleOptions) => settle(context, job, 'again', options));
  }
};

const asRow = ({ site, use, job, state, key, run, host, at }: Output<'jobs.list'>[number]): string[] => [
  `${use}.${job}`,
  site,
  state === 'begun' || state === 'interrupted' ? `unknown (${state})` : state,
  key ?? '-',
  host ?? '-',
  run,
  since(at),
];

async function settle(context: Context, name: string, as: 'done' | 'again', options: SettleOptions): Promise<void> {
  const [use, job] = name.split('.');
  if (job === undefined)
    throw new ControllerError('usage', `invalid job "${name}": expected USE.JOB`, {
      hint: 'to list jobs, run: controller jobs',
    });
  await openClient(context).call('jobs.settle', {
    use: use as UseName,
    job: job as JobName,
    site: options.siteName ?? null,
    as,
  });
  context.stdout.write(as === 'done' ? `marked ${name} as done\n` : `${name} will run again on the next apply\n`);
}
