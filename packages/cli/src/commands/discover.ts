import { join } from 'node:path';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { foldNames } from '@rolecall/protocol/fold-names';
import { quoteIfNeeded } from '@rolecall/protocol/shell-quote';
import type { Context } from '../context.ts';
import type { Define } from '../define.ts';
import { groupFindings, groupText, isUnexplained } from '../discover/group.ts';
import { EXIT } from '../exit.ts';
import { pasteable } from '../hints/pasteable.ts';
import { openClient } from '../open.ts';
import { aliasOption } from '../options/aliases.ts';
import { duration } from '../options/duration.ts';
import { printable } from '../views/printable.ts';
import { warn } from '../warn.ts';

interface Options {
  readonly json?: boolean;
  readonly detailedExitcode?: boolean;
  readonly accepted?: boolean;
  readonly out?: string;
  readonly timeout?: number;
}

const NOT_COMPARED =
  'permissions and link targets of packaged files, passwords and shells of system users, and the rest of partly managed files';

/** `controller discover EXPRESSION`: lists what neither the distribution nor a site accounts for. */
export const define: Define = (command, context) => {
  command
    .argument('<expression>', 'the hosts to inspect, for example "web-*"')
    .option('--detailed-exitcode', 'add 2 to the exit status if there are findings that no site has accepted')
    .option('--accepted', 'also show accepted findings')
    .option('-o, --out <directory>', 'turn the findings into a new site, and store its secrets on the controller')
    .option('--timeout <duration>', 'time limit for each host (default: 2m)', duration)
    .option('--json', 'output as JSON')
    .action(async (where: string, options: Options) => {
      process.exitCode = await discover(context, where, options);
    });
  aliasOption(command, '--check', '--detailed-exitcode');
  aliasOption(command, '--write', '--out');
};

async function discover(context: Context, where: string, options: Options): Promise<number> {
  const { stdout, stderr } = context;
  // These load the schema library, which would slow down `--help`.
  const { collect } = await import('@rolecall/controller/discovery');
  const { generateSite } = await import('../discover/generate.ts');
  const { newSiteName, writeSite } = await import('../discover/write-site.ts');
  const client = openClient(context);
  const target =
    options.out === undefined ? undefined : { directory: options.out, name: await newSiteName(client, options.out) };
  const collected = await collect(
    (input) => client.stream('command.run', input),
    where,
    options.timeout ?? 120_000,
    target !== undefined,
  );
  const { hosts, gaps } = collected;
  const findings = groupFindings(collected);
  const open = findings.filter(isUnexplained);
  if (options.json)
    stdout.write(`${JSON.stringify({ schema: 'rolecall/discover/1', hosts: [...hosts.keys()], findings, gaps })}\n`);
  else {
    stdout.write((options.accepted ? findings : open).map(groupText).join(''));
    stdout.write(
      `Findings: ${open.length} unexplained, ${findings.length - open.length} accepted. Hosts scanned: ${hosts.size}.\n`,
    );
  }
  stderr.write(`note: Not compared: ${NOT_COMPARED}.\n`);
  for (const [reason, same] of Map.groupBy(gaps, (gap) => gap.reason))
    stderr.write(`error: The scan of ${foldNames(same.map(({ host }) => host))} is incomplete: ${printable(reason)}\n`);
  if (target !== undefined && hosts.size > 0) {
    const site = generateSite(target.name, hosts);
    await writeSite(client, target.directory, site);
    warn(
      context,
      target.name,
      [...site.skipped].map((line) => diagnostic('not_in_site', `not in the site: ${line}`)),
    );
    for (const line of site.suggestions)
      stderr.write(`note: ${line}. It is not used, because it may change the hosts.\n`);
    for (const name of site.secrets.keys()) stderr.write(`Stored the secret ${name}\n`);
    stderr.write(
      pasteable(
        `Review the files for secrets before you commit them. Next: controller plan ${quoteIfNeeded(join(target.directory, 'site.ts'))}\n`,
      ),
    );
  }
  const code: number = options.detailedExitcode && open.length > 0 ? EXIT.changed : EXIT.success;
  return gaps.reduce((sum, { offline }) => sum | (offline ? EXIT.hostUnreachable : EXIT.hostFailed), code);
}
