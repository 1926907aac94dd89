import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import type { Host } from '../contract/host.ts';
import type { Prior } from '../contract/prior.ts';
import type { Observed, PlannedWrite, Provider } from '../contract/provider.ts';
import { runChecked } from '../host/checked.ts';
import { changeGuarded } from '../host/guard.ts';
import { capturePaths, restorePaths } from '../host/path-prior.ts';
import { readEach, reasonOf } from '../host/read-each.ts';
import { textOf } from '../host/regular-file.ts';
import { closedBy } from './closing.ts';
import { allowsController, reachOf } from './controller.ts';
import {
  closedZones,
  firewalldChanges,
  foreignRuleWarnings,
  leftoverRuleWarnings,
  refusePriorityInUse,
  updateFirewalld,
} from './firewalld.ts';
import { hasCurrentUsers, listTable, matchesHeader, withHeader, withoutHeader } from './live-table.ts';
import { Analysis } from './netfilter/analysis.ts';
import { readNetfilter } from './netfilter/read.ts';
import type { FirewallParams } from './resource.ts';
import { deletionOf, reachIn, rulesetOf, tableOf, withoutReach } from './ruleset.ts';
import {
  DROP_IN_DIR,
  dropInPath,
  ensureDirectory,
  installUnits,
  loadsAtBoot,
  RULES_DIR,
  removeFiles,
  rulesPath,
  survivesNftablesRestart,
  systemctl,
  unitPath,
  wantsPath,
  writeText,
} from './systemd.ts';
import { outgoingWarnings, reachabilityWarnings, withRulesOf } from './warnings.ts';

export interface FirewallState {
  /** The rules saved for the next boot, without those for the controller. */
  readonly rules: string;
  /** True if the kernel's rules match the saved ones. */
  readonly live: boolean;
  /** True if the rules let the agent reach the controller's current address. */
  readonly controller: boolean;
  readonly atBoot: boolean;
  readonly survivesNftablesRestart: boolean;
  /** Set if firewalld is active, and its rules for this firewall are missing or outdated. */
  readonly firewalld?: 'outdated' | null;
  /** How the host's other rules change the effect of the declared ones. Shown in plans, and never compared. */
  readonly warnings: readonly DiagnosticText[];
}

const TIMEOUT_MS = 60_000;

const analyze = async (host: Host, name: string): Promise<Analysis> =>
  new Analysis(await readNetfilter(host, tableOf(name)));

/** A failed analysis becomes a warning, because the firewall itself can still be managed. */
async function warningsFor(host: Host, params: FirewallParams): Promise<readonly DiagnosticText[]> {
  const isEgressOnly = params.ingress.length === 0 && params.ingressPolicy === 'accept';
  if (host.network === undefined || (isEgressOnly && !params.egress.some(({ action }) => action === 'accept')))
    return [];
  try {
    const analysis = await analyze(host, params.name);
    const warnings = [
      ...(isEgressOnly ? [] : reachabilityWarnings(params, analysis)),
      ...outgoingWarnings(params, analysis),
    ];
    const others = warnings.filter((warning) => !/^port.* allowed here, but firewalld /.test(warning));
    const willOpen = others.length < warnings.length && (await firewalldChanges(host, params)).length > 0;
    if (!willOpen) return warnings;
    const closed = await closedZones(host);
    const opened = 'the allowed ports will be opened in firewalld too';
    if (closed.length === 0) return [...others, diagnostic('firewalld_ports_opened', opened)];
    return [...others, diagnostic('port_blocked', `${opened}, except in these zones: ${closed.join(', ')}`)];
  } catch (error) {
    return [diagnostic('check_skipped', `could not check for published ports and other firewalls: ${reasonOf(error)}`)];
  }
}

async function read(host: Host, params: FirewallParams): Promise<Observed<FirewallState>> {
  const { name } = params;
  const saved = await textOf(host, rulesPath(name));
  const listing = await listTable(host, name);
  if (saved === undefined && listing === undefined) return { is: 'absent' };
  const rules = withoutHeader(saved ?? '');
  const isLoaded = listing !== undefined && matchesHeader(saved ?? '', listing);
  const state = {
    rules: withoutReach(rules),
    live: isLoaded && (await hasCurrentUsers(host, params, listing)),
    controller: await allowsController(host, params, reachIn(rules)),
    atBoot: await loadsAtBoot(host, name),
    survivesNftablesRestart: await survivesNftablesRestart(host, name),
    firewalld: (await firewalldChanges(host, params)).length > 0 ? ('outdated' as const) : null,
    warnings: await warningsFor(host, params),
  };
  return { is: 'present', state };
}

const load = (host: Host, what: string, text: string, args: readonly string[] = []): Promise<unknown> =>
  runChecked(
    host,
    what,
    { argv: ['nft', ...args, '-f', '-'], input: text, timeoutMs: TIMEOUT_MS },
    'The output shows the rule that failed. If nft is missing, install the package nftables.',
  );

/** Needs no rollback guard, because removing a table can only allow more traffic. */
const deleteTable = (host: Host, name: string): Promise<unknown> =>
  load(host, `could not remove the rules of firewall ${name}`, deletionOf(name));

async function write(host: Host, params: FirewallParams): Promise<void> {
  const { name } = params;
  await refusePriorityInUse(host, params);
  const ruleset = rulesetOf(params, await reachOf(host, params));
  await load(host, `the rules of firewall ${name} failed validation, so nothing was changed`, ruleset, ['-c']);
  const listing = await loadGuarded(host, params, ruleset);
  await ensureDirectory(host, RULES_DIR, 0o700);
  await writeText(host, rulesPath(name), withHeader(ruleset, listing), 0o600);
  await installUnits(host, name);
  await updateFirewalld(host, params);
}

/**
 * Loads rules into the kernel and returns their listing. They are rolled back unless the agent can reconnect to its
 * controller.
 */
async function loadGuarded(host: Host, { name, undoAfterMs }: FirewallParams, ruleset: string): Promise<string> {
  const guarded = {
    id: `firewall-${name}`,
    what: 'firewall',
    change: ruleset,
    files: { former: (await textOf(host, rulesPath(name))) ?? deletionOf(name) },
    // SELinux confines nft if a timer starts it, and then it cannot open files in /run.
    undo: (dir: string) => ['sh', '-c', 'test -r "$1" && cat "$1" | nft -f -', 'undo', `${dir}/former`],
    limitMs: undoAfterMs,
  };
  let listing: string | undefined;
  await changeGuarded(host, guarded, async () => {
    await load(host, `could not load the rules of firewall ${name}`, ruleset);
    // List them at once: while the agent reconnects, a restart of nftables.service would bring back the old rules.
    listing = await listTable(host, name);
  });
  return listing ?? '';
}

/** The files go first, so that nftables.service cannot load the table again. */
async function remove(host: Host, { name }: FirewallParams): Promise<void> {
  await updateFirewalld(host, { name, ingress: [] });
  const hadFiles = await removeFiles(host, [dropInPath(name), wantsPath(name), unitPath(name), rulesPath(name)]);
  if ((await listTable(host, name)) !== undefined) await deleteTable(host, name);
  if (hadFiles) await systemctl(host, name, 'daemon-reload');
}

/** Returns the rules that were in effect when a snapshot was taken, or undefined if there were none. */
function rulesIn(name: string, { paths = {}, state }: Prior): string | undefined {
  const rules = paths[rulesPath(name)];
  if (state?.live === false || rules?.type !== 'file' || !rules.content.kept) return undefined;
  return Buffer.from(rules.content.base64, 'base64').toString();
}

/** Describes the rules in firewalld that a change wrongly keeps or deletes. */
async function firewalldWarnings(
  host: Host,
  { params, going, back }: PlannedWrite<FirewallParams, FirewallState>,
): Promise<readonly DiagnosticText[]> {
  const restored = back && rulesIn(params.name, back);
  const next = going || back ? withRulesOf(restored ?? '', params) : params;
  const isRemoved = going || (back !== undefined && restored === undefined);
  const saved = await textOf(host, rulesPath(params.name));
  return [
    ...(await leftoverRuleWarnings(host, params.name, isRemoved)),
    ...(saved === undefined ? [] : await foreignRuleWarnings(host, withRulesOf(saved, params), next)),
  ];
}

async function trafficWarnings(
  host: Host,
  planned: PlannedWrite<FirewallParams, FirewallState>,
): Promise<readonly DiagnosticText[]> {
  const { params, state, going, back } = planned;
  if (going || host.network === undefined) return [];
  const next =
    back === undefined
      ? rulesetOf(params, await reachOf(host, params).catch(() => undefined))
      : rulesIn(params.name, back);
  if (next === undefined) return [];
  // Saved rules that aren't loaded don't block anything.
  const previous = state?.live === true ? state.rules : '';
  const analysis = await analyze(host, params.name).catch(() => undefined);
  const { listeners, ...network } = await host.network();
  // A table that was edited by hand no longer matches the saved rules, but may still block a port.
  const reachable =
    state?.live === false
      ? listeners.filter(({ transport, port }) => analysis?.isClosedByOwnTable(transport, port) !== true)
      : listeners;
  const closed = closedBy({ ...network, listeners: reachable }, previous, next, analysis?.published);
  if (back !== undefined) return [...closed, ...(await warningsFor(host, withRulesOf(next, params)))];
  // A firewall that does not exist yet has no state to carry its warnings.
  return state === undefined ? [...closed, ...(await warningsFor(host, params))] : closed;
}

async function capture(host: Host, { name }: FirewallParams): Promise<Prior> {
  const saved = await textOf(host, rulesPath(name));
  const listing = await listTable(host, name);
  return {
    paths: await capturePaths(host, [RULES_DIR, rulesPath(name), unitPath(name), wantsPath(name), dropInPath(name)]),
    state: { live: saved !== undefined && listing !== undefined },
  };
}

async function restore(host: Host, params: FirewallParams, prior: Prior): Promise<void> {
  const { name } = params;
  const { paths = {} } = prior;
  const saved = rulesIn(name, prior);
  // Old rules can cut the host off too, because the controller or the host may have moved since.
  if (saved === undefined) await deleteTable(host, name);
  else await loadGuarded(host, params, saved);
  // A firewall that was refused has no rules in firewalld. Rules with its priority have another owner.
  if (saved !== undefined || (await host.stat(rulesPath(name))) !== undefined)
    await updateFirewalld(host, withRulesOf(saved ?? '', params));
  // Other drop-ins share the directory, so it is not in the snapshot. Snapshots of older agents omit the file too.
  if (paths[dropInPath(name)]) await ensureDirectory(host, DROP_IN_DIR, 0o755);
  else await removeFiles(host, [dropInPath(name)]);
  await restorePaths(host, paths);
  await systemctl(host, name, 'daemon-reload');
}

/**
 * Manages rules in a dedicated table. They are loaded immediately, and saved for the next boot once the host has proved
 * to be reachable.
 */
export const firewallProvider: Provider<FirewallParams, FirewallState> = {
  textProperties: ['rules'],
  want: (params) => ({
    rules: rulesetOf(params, undefined),
    live: true,
    controller: true,
    atBoot: true,
    survivesNftablesRestart: true,
    firewalld: null,
  }),
  read: (host, resources) => readEach(resources, (params) => read(host, params)),
  async write(host, changes) {
    for (const { params } of changes) await write(host, params);
  },
  foresee: (host, { params }) => refusePriorityInUse(host, params),
  remove,
  warnings: (_params, state) => state?.warnings ?? [],
  affects: async (host, planned) => [
    ...(await trafficWarnings(host, planned)),
    ...(await firewalldWarnings(host, planned)),
  ],
  capture,
  restore,
};
