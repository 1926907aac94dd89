import { isDeepStrictEqual } from 'node:util';
import type { DiagnosticText } from '@rolecall/protocol/diagnostic';
import { ResourceError } from '../contract/error.ts';
import type { FileWrite, Host } from '../contract/host.ts';
import type { Observed, Provider } from '../contract/provider.ts';
import { HOSTS } from '../host/locations.ts';
import { decodeLossless, encodeLossless } from '../host/lossless-text.ts';
import { capturePaths, restorePaths } from '../host/path-prior.ts';
import { readTogether } from '../host/read-each.ts';
import { lookAtFile, putFile, textOf } from '../host/regular-file.ts';
import { editableHostsTemplate, filledIn, isManagedByCloudInit, templatePathFor } from './cloud-init.ts';
import { type HostsMapping, readName, removeName, setName } from './lines.ts';
import { lookupWarnings } from './nsswitch.ts';
import type { HostsEntryParams } from './resource.ts';

export interface HostsEntryState extends HostsMapping {
  /** Reasons why lookups may not use the entry. Never compared. */
  readonly warnings?: readonly DiagnosticText[];
}

const DEFAULT_ATTRIBUTES = { owner: 'root', group: 'root', mode: 0o644 };

const desiredState = ({ address, aliases }: HostsEntryParams): HostsMapping => ({
  addresses: [address].flat(),
  aliases,
});

type Attributes = Pick<FileWrite, 'owner' | 'group' | 'mode'>;

interface Hosts extends Attributes {
  readonly text: string;
}

/** Reads a file along with its owner and mode. These must be preserved, because the content may be private. */
async function readHostsFile(host: Host, path: string): Promise<Hosts> {
  const found = await lookAtFile(host, path);
  if (found.is === 'absent') return { text: '', ...DEFAULT_ATTRIBUTES };
  if (found.is === 'unknown') throw new ResourceError('not_a_file', found.reason);
  if (found.bytes === undefined)
    throw new ResourceError('file_too_large', `${path} has ${found.entry.size} bytes, which is too large to edit`);
  const { owner, group, mode } = found.entry;
  return { text: decodeLossless(found.bytes), owner, group, mode };
}

const ownName = async (host: Host): Promise<string> => ((await textOf(host, '/proc/sys/kernel/hostname')) ?? '').trim();

/** Returns cloud-init's template, or undefined if cloud-init does not manage the file or the template is missing. */
const readTemplate = async (host: Host, hosts: string): Promise<Hosts | undefined> =>
  isManagedByCloudInit(hosts) && (await host.stat(templatePathFor(hosts))) !== undefined
    ? readHostsFile(host, templatePathFor(hosts))
    : undefined;

async function read(host: Host, all: readonly HostsEntryParams[]): Promise<readonly Observed<HostsEntryState>[]> {
  const { text } = await readHostsFile(host, HOSTS);
  const template = await readTemplate(host, text);
  const rendered = template && filledIn(template.text, await ownName(host));
  const warnings = await lookupWarnings(host);
  return all.map((params) => {
    const { name, aliases } = params;
    const state = readName(text, name, aliases);
    if (state === undefined) return { is: 'absent' };
    // Only report a stale template if the entry has no other difference.
    const matches = isDeepStrictEqual(state, desiredState(params));
    const survivesReboot =
      rendered === undefined || !matches || isDeepStrictEqual(readName(rendered, name, aliases), state);
    const mapping = survivesReboot ? state : { ...state, aliases: [...state.aliases, 'lost at the next boot'] };
    return { is: 'present', state: warnings.length === 0 ? mapping : { ...mapping, warnings } };
  });
}

async function put(host: Host, path: string, { text, ...attributes }: Hosts, after: string): Promise<void> {
  if (after !== text) await putFile(host, path, { content: encodeLossless(after), ...attributes });
}

/**
 * Applies `edit` to /etc/hosts and to cloud-init's template, preserving owner and mode. Unchanged files are not
 * written.
 */
async function change(host: Host, names: readonly string[], edit: (text: string) => string): Promise<void> {
  const hosts = await readHostsFile(host, HOSTS);
  const template = await readTemplate(host, hosts.text);
  if (template !== undefined) {
    await put(
      host,
      templatePathFor(hosts.text),
      template,
      edit(editableHostsTemplate(template.text, hosts.text, names, await ownName(host))),
    );
  }
  await put(host, HOSTS, hosts, edit(hosts.text));
}

const namesOf = ({ name, aliases }: HostsEntryParams): readonly string[] => [name, ...aliases];

/** Manages entries in /etc/hosts. The file is read once for all of them. */
export const hostsEntryProvider: Provider<HostsEntryParams, HostsEntryState> = {
  simulates: true,
  want: desiredState,
  together: true,
  read: (host, all) => readTogether(all, (batch) => read(host, batch)),
  write: (host, changes) =>
    change(
      host,
      changes.flatMap(({ params }) => namesOf(params)),
      (before) => changes.reduce((text, { params }) => setName(text, params.name, desiredState(params)), before),
    ),
  warnings: (_params, state) => state?.warnings ?? [],
  // An entry that doesn't exist yet has no state to carry its warnings.
  affects: async (host, { state, going, back }) =>
    state === undefined && !going && back === undefined ? lookupWarnings(host) : [],
  footprint: () => ({}),
  gone: ({ addresses }) => addresses.length === 0,
  remove: (host, params) => change(host, namesOf(params), (text) => removeName(text, params.name)),
  async capture(host) {
    const { text } = await readHostsFile(host, HOSTS);
    const template = await readTemplate(host, text);
    return { paths: await capturePaths(host, template === undefined ? [HOSTS] : [HOSTS, templatePathFor(text)]) };
  },
  restore: (host, _params, { paths = {} }) => restorePaths(host, paths),
};
