import { createHash } from 'node:crypto';
import type { Host } from '../contract/host.ts';
import { commandFailed, succeeded } from '../host/checked.ts';
import { NOT_INSTALLED } from './netfilter/read.ts';
import type { FirewallParams } from './resource.ts';
import { tableOf } from './ruleset.ts';

/** The saved file's first line holds a hash of the kernel's listing, which is how manual changes are detected. */
const HEADER = /^# Written by Rolecall\. Listed as ([0-9a-f]{64})\.\n/;

const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex');

export const withHeader = (ruleset: string, listing: string): string =>
  `# Written by Rolecall. Listed as ${sha256(listing)}.\n${ruleset}`;

export const withoutHeader = (saved: string): string => saved.replace(HEADER, '');

export const matchesHeader = (saved: string, listing: string): boolean => HEADER.exec(saved)?.[1] === sha256(listing);

/**
 * Returns the kernel's listing of the table, or undefined if there is no such table or nft is not installed. Protocols
 * are numeric, because their names come from other packages' files.
 */
export async function listTable(host: Host, name: string): Promise<string | undefined> {
  const argv = ['nft', '--stateless', '--numeric-protocol', 'list', 'table', 'inet', tableOf(name)];
  const completed = await host.query(argv);
  if (succeeded(completed)) return completed.stdout;
  if (completed.exitCode === NOT_INSTALLED || completed.stderr.includes('No such file or directory')) return undefined;
  throw commandFailed(`could not read the rules of firewall ${name}`, argv, completed);
}

/**
 * Returns true if the listing has the current ID of every user that a rule names. nft resolves names when it loads the
 * rules, so a recreated user escapes them, and a deleted user makes the whole table fail to load at boot.
 */
export async function hasCurrentUsers(host: Host, { egress }: FirewallParams, listing: string): Promise<boolean> {
  for (const user of new Set(egress.map((rule) => rule.user))) {
    if (user === undefined || /^\d+$/.test(user)) continue;
    const completed = await host.query(['id', '-u', '--', user]);
    if (!succeeded(completed) || !listing.includes(`meta skuid ${completed.stdout.trim()} `)) return false;
  }
  return true;
}
