import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { type Diagnostic, describeFinding, describeWarning, diagnosticsOf } from '@rolecall/protocol/run-diagnostics';
import { type Client, RefusedError } from '../client/client.ts';
import type { Context } from '../context.ts';
import { logOf } from '../warn.ts';
import type { MadePlan } from './plan-run.ts';

/** Adds a plan's warnings to the command's log. With `--fail-on-warning`, that includes what its apply would find. */
export async function logPlan(client: Client, context: Context, plan: MadePlan): Promise<void> {
  const log = logOf(context);
  log.add([...(plan.inSource ?? []), ...diagnosticsOf(plan.view)]);
  if (log.isStrict && plan.request.intent.is === 'converge' && plan.view.finished?.outcome !== 'failed')
    log.add(await preflightOf(client, plan));
}

/** An apply runs preflight only once it has started, and does not stop for a warning. */
async function preflightOf(client: Client, { request, view }: MadePlan): Promise<readonly Diagnostic[]> {
  const { site = '', acceptWarnings, skips } = view.created ?? {};
  // The plan reports the hosts that are offline itself.
  const reached = [...view.instances.values()].filter(({ planned }) => planned?.outcome !== 'unreachable');
  const hosts = new Set(reached.map(({ instance }) => partsOfInstance(instance).host));
  const uses = new Set(reached.map(({ instance }) => partsOfInstance(instance).use));
  try {
    const { findings } = await client.call('site.preflight', { bundle: request.bundle, measured: null });
    return findings
      .filter(({ host, use }) => (host === null || hosts.has(host)) && (use === null || uses.has(use)))
      .map((finding) => describeFinding(finding, acceptWarnings, skips));
  } catch (error) {
    if (!(error instanceof RefusedError)) throw error;
    const message = `cannot check for preflight warnings before the apply: ${error.message}`;
    return [describeWarning({ code: 'check_skipped', message }, { subject: site }, acceptWarnings)];
  }
}
