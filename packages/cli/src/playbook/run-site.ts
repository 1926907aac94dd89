import type { Context } from '../context.ts';
import { isPlaybook } from '../is-playbook.ts';
import { runCommand } from '../standalone/options.ts';
import { type PlaybookOptions, refusePlaybookOptions, type SiteCommand } from './options.ts';

/** Runs a command on a site or a playbook, and returns its exit code. */
export async function runSite<Options extends PlaybookOptions>(
  context: Context,
  site: string | undefined,
  options: Options,
  command: SiteCommand<Options>,
): Promise<number> {
  if (isPlaybook(site)) return (await import('./run-playbook.ts')).runPlaybook(context, site, options, command);
  refusePlaybookOptions(options);
  return runCommand(context, options, {
    subject: { site, parameters: options },
    applies: command.applies,
    action: (inner) => command.action(inner, site, options),
  });
}
