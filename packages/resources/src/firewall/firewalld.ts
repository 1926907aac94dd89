import { createHash } from 'node:crypto';
import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import { commandFailed, runChecked, succeeded } from '../host/checked.ts';
import { isRhel } from '../host/family.ts';
import { textOf } from '../host/regular-file.ts';
import type { FirewallParams } from './resource.ts';
import { RULES_DIR } from './systemd.ts';

type Ingress = Pick<FirewallParams, 'name' | 'ingress'>;

const ZONES_DIR = '/etc/firewalld/zones';
const TIMEOUT_MS = 600_000;
/** firewalld needs one rule for each peer and port, and adds them one at a time. */
const MAX_RULES = 1_000;
/** These zones belong to other programs, or block their interfaces on purpose. */
const OTHER_ZONES = /^(docker|libvirt.*|nm-shared|trusted|block|drop)$/;

/**
 * Rich rules have no comments, so a priority that is derived from the name marks them as this firewall's. It is
 * positive, so that the administrator's own rules come first.
 */
const priorityOf = (name: string): string =>
  `priority="${10_000 + (createHash('sha256').update(name).digest().readUInt32BE() % 22_000)}"`;

const prefixOf = (name: string): string => `rule ${priorityOf(name)} `;

/** Matches every rule that `richRulesOf` can return. */
const OWN_FORM = /^rule \S+ (family=\S+ source address=\S+ )?(port port=\S+ protocol=\S+ |protocol value=\S+ )?accept$/;

const ownRules = (name: string, lines: readonly string[]): readonly string[] =>
  lines.filter((line) => line.startsWith(prefixOf(name)) && OWN_FORM.test(line));

/** Rules that were parsed for a rollback have `22-22` for a single port. */
const portText = (port: number | string): string => [...new Set(String(port).split('-'))].join('-');

/** Returns rich rules, as firewalld lists them, for everything that the ingress rules accept. */
export function richRulesOf({ name, ingress }: Ingress): readonly string[] {
  const rules = ingress
    .filter(({ action }) => action === 'accept')
    .flatMap(({ protocol, ports, peers }) => {
      const networks = peers ?? (protocol === 'any' ? ['0.0.0.0/0', '::/0'] : undefined);
      const sources = networks?.map(
        (peer) => `family="ipv${peer.includes(':') ? 6 : 4}" source address="${peer}" `,
      ) ?? [''];
      const wholeProtocol = protocol === 'any' ? '' : `protocol value="${protocol}" `;
      const targets = ports?.map((port) => `port port="${portText(port)}" protocol="${protocol}" `) ?? [wholeProtocol];
      return sources.flatMap((source) => targets.map((target) => `${prefixOf(name)}${source}${target}accept`));
    });
  if (rules.length <= MAX_RULES) return [...new Set(rules)];
  throw new ResourceError(
    'too_many_rules',
    `firewall ${name} needs ${rules.length} rules in firewalld, and the limit is ${MAX_RULES}.`,
    {
      hint: 'Use networks and port ranges, or disable firewalld.',
    },
  );
}

async function queryFirewalld(host: Host, argv: readonly string[]): Promise<string> {
  const completed = await host.query(argv);
  if (succeeded(completed)) return completed.stdout.trim();
  throw commandFailed("could not read firewalld's zones", argv, completed);
}

/** Returns the lines of each zone's listing. */
async function zonesOf(host: Host, command: readonly string[]): Promise<ReadonlyMap<string, readonly string[]>> {
  const blocks = (await queryFirewalld(host, [...command, '--list-all-zones'])).split(/\n(?=\S)/);
  return new Map(blocks.map((block) => [block.split(/\s/)[0] ?? '', block.split('\n').map((line) => line.trim())]));
}

const has = (lines: readonly string[], pattern: RegExp): boolean => lines.some((line) => pattern.test(line));
const BLOCKS = /^target: .*(DROP|REJECT)/;

/** A zone that drops its sources may be a block list, which must not be opened. */
const getsRules = (zone: string, lines: readonly string[]): boolean =>
  !OTHER_ZONES.test(zone) && (has(lines, /^interfaces: \S/) || (has(lines, /^sources: \S/) && !has(lines, BLOCKS)));

/** Returns the active zones that block traffic and get no rules. */
export async function closedZones(host: Host): Promise<readonly string[]> {
  const defaultZone = await queryFirewalld(host, ['firewall-cmd', '--get-default-zone']);
  return [...(await zonesOf(host, ['firewall-cmd']))]
    .filter(([zone, lines]) => zone !== defaultZone && !getsRules(zone, lines))
    .filter(([, lines]) => has(lines, /^(interfaces|sources): \S/) && has(lines, BLOCKS))
    .map(([zone]) => zone);
}

async function isActive(host: Host): Promise<boolean> {
  const argv = ['systemctl', 'show', '--property=ActiveState', '--value', 'firewalld.service'];
  return ['active', 'activating', 'reloading'].includes(await queryFirewalld(host, argv));
}

/**
 * Returns the commands that make firewalld accept what the firewall accepts. They change the running and the permanent
 * configuration separately, because a reload would discard the running rules of programs such as fail2ban.
 */
export async function firewalldChanges(host: Host, params: Ingress): Promise<readonly (readonly string[])[]> {
  if (!(await isRhel(host)) || !(await isActive(host))) return [];
  const rules = richRulesOf(params);
  const defaultZone = await queryFirewalld(host, ['firewall-cmd', '--get-default-zone']);
  const running = await zonesOf(host, ['firewall-cmd']);
  const permanent = await zonesOf(host, ['firewall-cmd', '--permanent']);
  const isInUse = (zone: string): boolean => zone === defaultZone || getsRules(zone, running.get(zone) ?? []);
  return [running, permanent].flatMap((zones) =>
    [...zones].flatMap(([zone, lines]) => {
      const [current, desired] = [ownRules(params.name, lines), isInUse(zone) ? rules : []];
      const additions = desired.filter((rule) => !current.includes(rule)).map((rule) => `--add-rich-rule=${rule}`);
      const removals = current.filter((rule) => !desired.includes(rule)).map((rule) => `--remove-rich-rule=${rule}`);
      const command = ['firewall-cmd', ...(zones === permanent ? ['--permanent'] : []), `--zone=${zone}`];
      return [additions, removals].filter((options) => options.length > 0).map((options) => [...command, ...options]);
    }),
  );
}

/** Warns about each rule that a change deletes for its priority, although the `saved` firewall does not have it. */
export async function foreignRuleWarnings(
  host: Host,
  saved: Ingress,
  next: Ingress,
): Promise<readonly DiagnosticText[]> {
  const removed = (await firewalldChanges(host, next))
    .flat()
    .flatMap((option) => option.split('--remove-rich-rule=').slice(1));
  const own = removed.length === 0 ? [] : richRulesOf(saved);
  return [...new Set(removed)]
    .filter((rule) => !own.includes(rule))
    .map((rule) =>
      diagnostic('firewalld_rule_removed', `removes '${rule}' from firewalld, because it has this firewall's priority`),
    );
}

/** Warns about the rules that a change leaves in a stopped firewalld, which cannot be changed. */
export async function leftoverRuleWarnings(
  host: Host,
  name: string,
  isRemoved: boolean,
): Promise<readonly DiagnosticText[]> {
  if (!(await isRhel(host)) || (await isActive(host))) return [];
  const advice = isRemoved ? 'remove them by hand' : undefined;
  const warnings: DiagnosticText[] = [];
  for (const file of await host.list(ZONES_DIR)) {
    const path = `${ZONES_DIR}/${file}`;
    if (file.endsWith('.xml') && (await textOf(host, path))?.includes(priorityOf(name)))
      warnings.push(
        diagnostic(
          'firewalld_rules_left',
          `firewalld is stopped, so the rules with ${priorityOf(name)} stay in ${path}`,
          advice,
        ),
      );
  }
  return warnings;
}

/** Refuses a new firewall that would mistake existing rules for its own, and delete them. */
export async function refusePriorityInUse(host: Host, { name }: Ingress): Promise<void> {
  if (!(await isRhel(host)) || !(await isActive(host))) return;
  const firewalls = (await host.list(RULES_DIR)).map((file) => file.replace(/\.nft$/, ''));
  if (firewalls.includes(name)) return;
  const zones = [...(await zonesOf(host, ['firewall-cmd'])), ...(await zonesOf(host, ['firewall-cmd', '--permanent']))];
  const [user] = [
    ...firewalls.filter((other) => prefixOf(other) === prefixOf(name)).map((other) => `firewall ${other}`),
    ...zones.flatMap(([zone, lines]) => ownRules(name, lines).map((rule) => `'${rule}' in the zone ${zone}`)),
  ];
  if (user === undefined) return;
  throw new ResourceError(
    'bad_params',
    `cannot add firewall ${name} to firewalld: ${user} already uses its priority.`,
    {
      hint: 'The priority is derived from the name. Rename this firewall, or remove the other rules from both the running and the permanent configuration.',
    },
  );
}

/** Needs no rollback guard, because these rules cannot affect the agent's outgoing connection. */
export async function updateFirewalld(host: Host, params: Ingress): Promise<void> {
  for (const argv of await firewalldChanges(host, params))
    await runChecked(host, `could not update firewalld for firewall ${params.name}`, { argv, timeoutMs: TIMEOUT_MS });
}
