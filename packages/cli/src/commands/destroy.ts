import type { Context } from '../context.ts';
import type { Define } from '../define.ts';
import { EXIT } from '../exit.ts';
import { gitOriginOf } from '../git-origin.ts';
import { isPlaybook } from '../is-playbook.ts';
import { openClient } from '../open.ts';
import { type ApplyOptions, applyOptions, limitOption } from '../options/plan-options.ts';
import { type ParameterOptions, parameterOptions } from '../options/site-parameters.ts';
import { confirmAndApply } from '../runs/confirm-and-apply.ts';
import { planRun } from '../runs/plan-run.ts';
import { printFindings, SITE_ARGUMENT, siteFile, uploadSite } from '../site.ts';
import { runCommand, standaloneOptions } from '../standalone/options.ts';
import type { StandaloneOptions } from '../standalone/request.ts';

type Options = ApplyOptions & ParameterOptions & StandaloneOptions;

/** `controller destroy SITE`: removes everything that was applied from a site. */
export const define: Define = (command, context) => {
  parameterOptions(applyOptions(limitOption(command)))
    .argument(...SITE_ARGUMENT)
    .action(async (given: string | undefined, options: Options) => {
      const site = isPlaybook(given) ? (await import('../playbook/run-playbook.ts')).emptySiteFor(given) : given;
      process.exitCode = await runCommand(context, options, {
        subject: { site, parameters: null },
        applies: options.check !== true,
        action: (inner) => destroy(inner, site, options),
      });
    });
  standaloneOptions(command);
};

async function destroy(context: Context, site: string | undefined, options: Options): Promise<number> {
  const client = openClient(context);
  // The site's current declarations are irrelevant here, so its parameters need no values.
  const loaded = await uploadSite(client, context, site, null);
  if (!loaded.ok) {
    printFindings(loaded.findings, context);
    return EXIT.refused;
  }
  const request = { bundle: loaded.bundle, limit: options.limit ?? null, resumes: null, simulate: false };
  const planned = await planRun(client, context, {
    intent: { is: 'destroy' },
    git: await gitOriginOf(siteFile(site), context),
    ...request,
  });
  const question = 'Remove all of these resources?';
  return (await confirmAndApply(client, context, planned, { ...options, question, site: site ?? 'site.ts' })).code;
}
