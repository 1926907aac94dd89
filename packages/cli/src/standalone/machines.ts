import { hostname } from 'node:os';
import type { RunId } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { jobOf, partsOfInstance } from '@rolecall/protocol/id-parts';
import type { Client } from '../client/client.ts';
import type { Context } from '../context.ts';
import { readPasswords, type Target, targetsOf } from '../enroll/targets.ts';
import { withResumedParameters } from '../runs/resumed-run.ts';
import { loadPlan } from '../runs/saved-plan.ts';
import { printFindings, uploadSite } from '../site.ts';
import { MAX_VERSIONS, siteNamed } from '../site-history.ts';
import type { StandaloneController } from './controller.ts';
import type { StandaloneOptions, Subject } from './request.ts';

/** A machine to run an agent on. */
export interface Machine extends Pick<Target, 'login'> {
  readonly name: string;
  /** Its groups, if an inventory lists it. */
  readonly labels?: Target['labels'];
}

/** Returns the names of the hosts that a command needs. If the site is invalid, prints why and returns undefined. */
export async function hostsOf(
  controller: StandaloneController,
  client: Client,
  context: Context,
  subject: Subject,
): Promise<readonly string[] | undefined> {
  if ('hosts' in subject) return subject.hosts;
  if ('run' in subject) return hostsOfRun(controller, client, subject.run as RunId);
  if ('version' in subject)
    return hostsOfVersion(controller, client, await siteNamed(client, subject.name), subject.version);
  const loaded = await bundleOf(client, context, subject);
  const { site, findings } = loaded.ok
    ? await client.call('site.validate', { bundle: loaded.bundle })
    : { site: null, findings: loaded.findings };
  if (site?.enrolled !== undefined) {
    throw new ControllerError('usage', `${site.name} uses enrolled(), which needs a controller that keeps running`, {
      hint: 'for --ssh and --local, list the hosts in the site',
    });
  }
  if (site !== null) return [...new Set([...Object.keys(site.hosts), ...(await controller.hostsWith(site.name))])];
  printFindings(findings, context);
  return undefined;
}

async function bundleOf(
  client: Client,
  context: Context,
  { site, parameters }: Extract<Subject, { readonly site: unknown }>,
): ReturnType<typeof uploadSite> {
  const saved = site === undefined ? undefined : await loadPlan(client, context, site);
  if (saved !== undefined) return { ok: true, bundle: saved.request.bundle };
  return uploadSite(client, context, site, parameters && (await withResumedParameters(client, parameters)));
}

/** Returns the hosts that a run worked on, and the other hosts of its site. */
export async function hostsOfRun(
  controller: StandaloneController,
  client: Client,
  run: RunId,
): Promise<readonly string[]> {
  const hosts = new Set<string>();
  for await (const { body } of client.stream('runs.events', { run, after: 0, follow: false })) {
    if (body.event === 'created') for (const host of await controller.hostsWith(body.site)) hosts.add(host);
    if (body.event === 'begun') hosts.add(body.host);
    // The run may have removed the host's last role.
    if (body.event === 'assigned' && jobOf(body.instance) === undefined) hosts.add(partsOfInstance(body.instance).host);
  }
  return [...hosts];
}

async function hostsOfVersion(
  controller: StandaloneController,
  client: Client,
  site: string,
  version: number,
): Promise<readonly string[]> {
  const { versions } = await client.call('site.history', { site, limit: MAX_VERSIONS });
  const run = versions.find((row) => row.version === version)?.run;
  return run === undefined ? controller.hostsWith(site) : hostsOfRun(controller, client, run);
}

/** Returns how to reach each host. Without an inventory, its name is its SSH destination. */
export async function machinesOf(
  context: Context,
  options: StandaloneOptions,
  hosts: readonly string[],
): Promise<readonly Machine[]> {
  if (options.local) {
    const login = { destination: null, args: [], ...(await readPasswords(context, options)) };
    return [{ name: localName(options.host, hosts), login }];
  }
  if (hosts.length === 0) return [];
  const { host: _, ssh: __, limit: ___, ...login } = options;
  const targets = await targetsOf(context, {
    ...login,
    label: [],
    ssh: options.inventory === undefined ? hosts : true,
  });
  const byName = new Map(targets.map((target) => [target.name, target]));
  const unused = targets.length - hosts.filter((name) => byName.has(name)).length;
  if (unused > 0 && options.playbook === undefined)
    context.stderr.write(`Ignoring ${unused} of the inventory's ${targets.length} hosts: not in the site.\n`);
  return hosts.map((name) => {
    const target = byName.get(name);
    if (target === undefined) return { name, login: { unsupported: 'not in the inventory' } };
    return { name, login: target.login, ...(options.inventory && { labels: target.labels }) };
  });
}

/** Requires a name that matches, so that a site for a server is not applied to a laptop by mistake. */
function localName(given: string | undefined, hosts: readonly string[]): string {
  const own = hostname().split('.')[0]?.toLowerCase() ?? '';
  const name = (given === undefined ? [own, 'localhost'] : [given]).find((candidate) => hosts.includes(candidate));
  if (name !== undefined) return name;
  throw new ControllerError('usage', `the site has no host named ${given ?? `${own} or localhost`}`, {
    hint: `select this machine with --host; the site has: ${hosts.slice(0, 10).join(', ') || 'no hosts'}`,
  });
}
