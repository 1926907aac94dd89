import type { HostName, PatchOptions, Schedule, ScheduledTask, UseName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { zoneText } from '@rolecall/protocol/period-text';
import { splitList } from '@rolecall/protocol/token-grants';
import { type Command, Option } from 'commander';
import type { Context } from '../context.ts';
import type { Define } from '../define.ts';
import { listing } from '../list.ts';
import { openClient } from '../open.ts';
import { hostCount } from '../options/rollout-options.ts';
import { siteNameOption } from '../options/site-options.ts';
import { collectValues } from '../runs/run-recipe.ts';
import { printable } from '../views/printable.ts';
import { table } from '../views/table.ts';
import { fromController, warn } from '../warn.ts';

interface Options extends Pick<Schedule, 'name' | 'cron' | 'timeZone' | 'missed' | 'overlap'> {
  readonly siteName?: string;
  readonly set?: Record<string, string>;
  readonly with?: Record<string, string>;
  readonly security?: boolean;
  readonly reboot: PatchOptions['reboot'];
  readonly concurrency: number;
  readonly from: string;
  readonly on: HostName[];
}

type TaskOf = (argument: string, options: Options) => ScheduledTask;

const WITH = ['-w, --with <name=value>', 'set a recipe parameter; may be repeated', collectValues] as const;

const EXAMPLES = `
Examples:
  controller schedules backup etcd --name nightly --cron '30 2 * * *' --time-zone Europe/Berlin
  controller schedules remove nightly`;

/** `controller schedules [apply|drift|patch|backup|drill|runbook|remove]`: runs tasks at set times. */
export const define: Define = (command, context) => {
  listing(command.addHelpText('after', EXAMPLES), context, {
    ask: (client) => client.call('schedules.list', {}),
    document: (schedules) => ({ schema: 'rolecall/schedules/1', schedules }),
    text: (schedules) =>
      table(['NAME', 'TASK', 'CRON', 'TIME ZONE', 'NEXT', 'LAST', 'RUN'], schedules.map(asRow)) +
      schedules
        .map(({ name, last }) => (last?.error === undefined ? '' : `${name}: ${printable(last.error)}\n`))
        .join(''),
  });
  command
    .command('resume <name>')
    .description('resume a schedule that was paused by restoring the controller')
    .action((name: string) => resume(context, name));
  const task = (usage: string, description: string, taskOf: TaskOf) =>
    scheduling(command.command(usage).description(description), context, taskOf);
  const ofUse = (use: string, options: Options) => ({
    use: use as UseName,
    site: options.siteName,
    given: options.set ?? options.with ?? {},
  });
  task('apply <site>', 'schedule applying the applied version of a site again', (site) => ({ is: 'apply', site }));
  task('drift', 'schedule a drift check of all sites', () => ({ is: 'drift' }));
  task('patch <expression>', 'schedule patching the hosts that match', (where, { security, reboot, concurrency }) => ({
    is: 'patch',
    where,
    only: security ? 'security' : 'all',
    reboot,
    atOnce: concurrency,
  }))
    .option('--security', 'only packages with a pending security fix')
    .addOption(new Option('--reboot <when>', 'when to reboot').choices(['needed', 'always', 'never']).default('needed'))
    .option('--concurrency <count>', 'hosts to patch at a time; at most one per cluster', hostCount(1), 1);
  siteNameOption(
    task('backup <use>', 'schedule a backup of a cluster', (use, options) => ({
      is: 'backup',
      ...ofUse(use, options),
    })),
  ).option(...WITH);
  siteNameOption(
    task('drill <use>', 'schedule a test of the latest backup', (use, options) => ({
      is: 'drill',
      ...ofUse(use, options),
      from: options.from,
      on: options.on,
    })),
  )
    .option('--from <backup>', 'the backup: "latest" or an artifact name', 'latest')
    .requiredOption('--on <hosts>', 'comma-separated throwaway hosts', splitList)
    .option(...WITH);
  siteNameOption(
    task('runbook <runbook>', 'schedule a runbook', (use, options) => ({ is: 'runbook', ...ofUse(use, options) })),
  ).option('--set <name=value>', 'set a runbook parameter; may be repeated', collectValues);
  command
    .command('remove <name>')
    .description('remove a schedule; a run that it has started continues')
    .action(async (name: string) => {
      await openClient(context).call('schedules.remove', { name });
      context.stdout.write(`removed ${name}\n`);
    });
};

const scheduling = (command: Command, context: Context, taskOf: TaskOf): Command =>
  command
    .requiredOption('--name <name>', "the schedule's name; an existing one is replaced")
    .requiredOption('--cron <expression>', 'minute, hour, day of month, month and day of week')
    .option('--time-zone <zone>', 'an IANA time zone, such as Europe/Berlin', 'UTC')
    .addOption(
      new Option('--missed <rule>', 'if no controller was running: skip, or run once afterwards')
        .choices(['skip', 'run'])
        .default('skip'),
    )
    .addOption(
      new Option('--overlap <rule>', 'if the previous run has not finished').choices(['skip', 'queue']).default('skip'),
    )
    .action(async () => {
      const options = command.opts<Options>();
      const { name, cron, timeZone, missed, overlap } = options;
      const schedule = await openClient(context).call('schedules.set', {
        name,
        cron,
        timeZone,
        missed,
        overlap,
        task: taskOf(command.args[0] ?? '', options),
      });
      warn(context, name, (schedule.warnings ?? []).map(fromController));
      context.stdout.write(`${name} runs next at ${nextText(schedule)} (${zoneText(timeZone)})\n`);
    });

async function resume(context: Context, name: string): Promise<void> {
  const client = openClient(context);
  const stored = (await client.call('schedules.list', {})).find((schedule) => schedule.name === name);
  if (stored === undefined)
    throw new ControllerError('not_found', `no schedule is named ${name}. List them with: controller schedules`);
  const { cron, timeZone, task, missed, overlap } = stored;
  const schedule = await client.call('schedules.set', { name, cron, timeZone, task, missed, overlap });
  context.stdout.write(`${name} runs next at ${nextText(schedule)} (${zoneText(timeZone)})\n`);
}

const nextText = ({ next, timeZone }: Schedule): string =>
  new Date(next).toLocaleString('sv-SE', { timeZone, dateStyle: 'short', timeStyle: 'short' });

function taskText(task: ScheduledTask): string {
  if (task.is === 'drift') return task.is;
  return `${task.is} ${task.is === 'apply' ? task.site : task.is === 'patch' ? task.where : task.use}`;
}

function asRow(schedule: Schedule): string[] {
  const { name, task, cron, timeZone, active, last } = schedule;
  return [
    name,
    taskText(task),
    cron,
    zoneText(timeZone),
    schedule.paused ? 'paused' : nextText(schedule),
    ...(active ? ['running', ''] : [last?.outcome ?? '', last?.run ?? '']),
  ];
}
