import { existsSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import {
  directSiteName,
  type Finding,
  findingAt,
  limitFor,
  trialPlan,
  UnreadableFile,
} from '@rolecall/ansible/convert';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { describeWarning } from '@rolecall/protocol/run-diagnostics';
import type { RefusedError } from '../client/client.ts';
import type { Context } from '../context.ts';
import { EXIT } from '../exit.ts';
import { openClient } from '../open.ts';
import { runCommand } from '../standalone/options.ts';
import { printable } from '../views/printable.ts';
import { report, stopOnWarnings, warn } from '../warn.ts';
import { siteWithAnswers } from './answers.ts';
import { each, fallbackText } from './arguments.ts';
import { playbookCache, writeToCache } from './cache.ts';
import { familiesIn, findingLines, siteHooks } from './conversion.ts';
import { type ConvertedPlaybook, convertPlaybook } from './convert-playbook.ts';
import { reviser } from './obstructed-tasks.ts';
import type { PlaybookOptions, SiteCommand } from './options.ts';
import { projectNameOf, sharedSiteWarning } from './project.ts';
import { storeSecrets, vaultIdsOf } from './secrets.ts';

/** The errors with which the controller rejects a site before it changes anything. */
const SITE_ERRORS = /^(bad_(params|role|resource|site)|conflict|cycle|secret_exposed|unknown_fact|not_plain)$/;

/** Converts a playbook in the cache, and runs a command on the result. Returns the exit code. */
export async function runPlaybook<Options extends PlaybookOptions>(
  context: Context,
  playbook: string,
  options: Options,
  { applies, action }: SiteCommand<Options>,
): Promise<number> {
  checkUsage(playbook, options);
  const { stderr } = context;
  const refuse = (reasons: string): number => {
    stderr.write(`error: ${playbook} cannot be planned as Ansible would run it. Nothing was changed.\n${reasons}`);
    stderr.write(fallbackText(playbook, options, applies, context.options));
    return EXIT.refused;
  };
  const vaultIds = await vaultIdsOf(options, context);
  const inventoryArgs = [
    '--playbook-dir',
    dirname(playbook),
    ...each('--vault-id', vaultIds),
    ...each('-e', options.extraVars),
  ];
  const listHosts = async () => openClient(context).call('hosts.list', {});
  const convert = (hostTasks?: readonly string[]) =>
    convertPlaybook(playbook, { ...options, inventoryArgs }, vaultIds, listHosts, hostTasks);
  stderr.write(`Converting ${printable(playbook)}…\n`);
  const converted = await convert().catch((error: unknown) => {
    if (error instanceof UnreadableFile) return error;
    throw error;
  });
  if (converted instanceof Error) return refuse(`  ${printable(converted.message)}\n`);
  if (converted.reasons.length > 0) return refuse(allReasons(converted.reasons, converted, options));
  warn(
    context,
    'Ansible',
    converted.findings.warnings.map((text) => diagnostic('ansible_warning', text)),
  );
  report(
    context,
    converted.warnings.map(({ role, at, what, impact }) =>
      describeWarning({ code: impact, message: what }, { subject: `${role} ${at}` }),
    ),
  );
  const hosts = [...converted.hosts.values()];
  if (hosts.length === 0) {
    // A script would take an earlier file, or the empty output, for the plan.
    if (options.json || 'out' in options)
      throw new ControllerError('usage', 'no task is selected, so there is no plan');
    stderr.write('Nothing to do: no task is selected for any host.\n');
    return EXIT.success;
  }
  const shared = sharedSiteWarning(playbook, playbookCache()) ?? [];
  warn(context, playbook, [...converted.enrolled.check(converted.hosts.keys()), shared].flat());
  // The playbook's secrets are stored, and its agents installed, before there is a plan.
  if (applies) stopOnWarnings(context);
  const { tags: _, skipTags: __, inventory: ___, vaultPasswordFile, user, ...others } = options;
  const login = options.ssh && { inventory: converted.inventories, inventoryArgs, vaultPasswordFile, user };
  // Without a limit, the run would also concern the hosts of earlier playbooks and inventories.
  const own = { ...others, ...login, playbook, limit: limitFor(hosts) } as unknown as Options;
  const run = async (inner: Context): Promise<number> => {
    await storeSecrets(openClient(inner), converted);
    const site = await siteWithAnswers(openClient(inner), converted);
    return action(inner, site, { ...own, revise: reviser(openClient(inner), convert) });
  };
  return runCommand(context, own, { subject: { hosts }, applies, action: run }).catch((error: RefusedError) => {
    if (error instanceof UnreadableFile) return refuse(`  ${printable(error.message)}\n`);
    // The second plan of --twice follows an apply.
    if (error.fault === undefined || !SITE_ERRORS.test(error.code) || 'twice' in options) throw error;
    const [, file, line, message = error.message] = /^(\S+\.ts):(\d+)(?::\d+)?: (.*)$/s.exec(error.message) ?? [];
    const reason = findingAt(message, file === undefined ? undefined : { file, line: Number(line) });
    return refuse(allReasons([reason], converted, options));
  });
}

function checkUsage(playbook: string, { set, env, limit }: PlaybookOptions): void {
  if (!existsSync(playbook)) throw new ControllerError('usage', `${playbook} does not exist`);
  if ((set ?? env) !== undefined) throw new ControllerError('usage', 'a playbook has no site parameters; use -e');
  if (limit?.trim() === '') throw new ControllerError('usage', '--limit is empty');
}

/** A plan stops at its first error, so a trial looks for the others. */
function allReasons(known: readonly Finding[], { site }: ConvertedPlaybook, { families }: PlaybookOptions): string {
  const more = trialPlan(dirname(site), siteHooks(), familiesIn(families)[0], 'playbook').filter(
    ({ role, at }) => !known.some((other) => other.role === role && other.at === at),
  );
  return findingLines(known) + (more.length === 0 ? '' : `With made-up facts, these fail too:\n${findingLines(more)}`);
}

/** Returns a file that names the site of a playbook, which is enough to destroy it. */
export function emptySiteFor(playbook: string): string {
  checkUsage(playbook, {});
  const code = `import { defineSite } from '@rolecall/roles';
export default defineSite({ name: '${directSiteName(projectNameOf(playbook))}', hosts: {}, use: () => {} });
`;
  return join(writeToCache((into) => writeFileSync(join(into, 'site.ts'), code)).directory, 'site.ts');
}
