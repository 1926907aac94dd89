import type { Collected } from '@rolecall/controller/discovery';
import type { Discovered } from '@rolecall/protocol/discovery';
import { foldNames } from '@rolecall/protocol/fold-names';
import { printable } from '../views/printable.ts';
import { isPrivateFile, looksSecret } from './secrets.ts';

interface Variant extends Pick<Discovered, 'detail' | 'accepted' | 'source' | 'diff'> {
  readonly hosts: readonly string[];
}

/** One finding across all hosts. */
export interface FindingGroup extends Pick<Discovered, 'kind' | 'name'> {
  /** The most common variant comes first. */
  readonly variants: readonly Variant[];
  /** If most hosts have the finding: the fully scanned hosts that do not. */
  readonly missingOn: readonly string[];
}

/** Groups equal findings. The result contains neither file contents nor their hashes. */
export function groupFindings({ hosts, gaps }: Collected): readonly FindingGroup[] {
  const incomplete = new Set(gaps.map(({ host }) => host));
  const all = [...hosts].flatMap(([host, findings]) => findings.map((finding) => ({ ...finding, host })));
  type Entries = [(typeof all)[number], ...typeof all];
  const byName = [...Map.groupBy(all, ({ kind, name }) => `${kind} ${name}`)].sort(([a], [b]) => (a < b ? -1 : 1));
  return byName.map(([, entries]) => {
    const [{ kind, name }] = entries as Entries;
    const equal = Map.groupBy(entries, ({ detail, digest, accepted, source, diff }) =>
      JSON.stringify([detail, digest, accepted, source, diff]),
    );
    const variants = [...equal.values()].map((same): Variant => {
      const [{ detail, accepted, source, diff }] = same as Entries;
      const isHidden = diff !== undefined && (looksSecret(diff) || isPrivateFile(name, 0o644));
      return {
        detail,
        accepted,
        source,
        diff: isHidden ? '(hidden, because it may contain a secret)' : diff,
        hosts: same.map(({ host }) => host),
      };
    });
    const present = new Set(entries.map(({ host }) => host));
    const missingOn =
      present.size > hosts.size / 2
        ? [...hosts.keys()].filter((host) => !present.has(host) && !incomplete.has(host))
        : [];
    return { kind, name, variants: variants.sort((a, b) => b.hosts.length - a.hosts.length), missingOn };
  });
}

export const isUnexplained = ({ variants }: FindingGroup): boolean =>
  variants.some(({ accepted }) => accepted === undefined);

export function groupText({ kind, name, variants, missingOn }: FindingGroup): string {
  const usual = new Set(variants[0]?.hosts);
  const lines = variants.flatMap(({ hosts, detail, accepted, source, diff }) => [
    `  ${hosts.some((host) => usual.has(host)) ? 'on' : 'differs on'} ${hosts.length > 1 ? `${hosts.length} hosts (${foldNames(hosts)})` : hosts[0]}: ${detail}`,
    ...(accepted === undefined ? [] : [`    accepted: ${accepted}`]),
    ...(source === undefined ? [] : [`    declared at ${source.file}:${source.line}`]),
    ...(diff?.split('\n').map((line) => `    ${line}`) ?? []),
  ]);
  if (missingOn.length > 0) lines.push(`  not on ${foldNames(missingOn)}`);
  return [`${kind} ${name}`, ...lines].map((line) => `${printable(line)}\n`).join('');
}
