import { idOf, type Table } from './tables.ts';

/** A program that replaces whole tables, each in one transaction. */
export interface Load {
  readonly argv: readonly string[];
  readonly input: string;
}

/** The chains and tables of daemons that change their rules at any time, and that do not notice if those go missing. */
const DAEMON_NAME =
  /^(DOCKER|docker-|f2b-|KUBE-|kube-proxy|CNI-|cali|FLANNEL|NETAVARK|netavark|LIBVIRT|libvirt|crowdsec|sshguard)/;
/** Docker also has rules in the built-in chains. */
const DOCKER_RULE = / -[io] (docker0|br-[0-9a-f]{12})\b| -j MASQUERADE\b/;

const chainOf = (line: string): string => /^(?::|-A )(\S+)/.exec(line)?.[1] ?? '';
const isDaemonLine = (line: string): boolean =>
  DAEMON_NAME.test(chainOf(line)) || DAEMON_NAME.test(/ -[jg] (\S+)/.exec(line)?.[1] ?? '') || DOCKER_RULE.test(line);

/** Returns a table's lines by chain. The chain's declaration comes first. */
const chainsOf = (table: Table | undefined): ReadonlyMap<string, readonly string[]> =>
  Map.groupBy(table?.tool === 'nft' ? [] : (table?.text.split('\n').filter(Boolean) ?? []), chainOf);

/** Adds the daemons' new lines to a chain, each after the line that it follows now. */
function withAdditions(target: readonly string[], base: readonly string[], now: readonly string[]): readonly string[] {
  const known = new Set(base);
  const lines = [...target];
  let position = 1;
  for (const line of now.slice(1)) {
    const index = lines.indexOf(line);
    if (index >= 0) position = index + 1;
    else if (!known.has(line) && isDaemonLine(line)) lines.splice(position++, 0, line);
  }
  return lines;
}

function iptablesText(target: Table | undefined, base: Table | undefined, now: Table | undefined): string {
  const [wanted, original, current] = [chainsOf(target), chainsOf(base), chainsOf(now)];
  const lines = [...new Set([...wanted.keys(), ...current.keys()])].flatMap((chain) => {
    const [before = [], found = []] = [original.get(chain), current.get(chain)];
    // A chain that was emptied has been flushed by the step, and not by its daemon.
    const isUpdated = found.join() !== before.join() && found.length > (before.length > 0 ? 1 : 0);
    if (DAEMON_NAME.test(chain)) return isUpdated ? found : (wanted.get(chain) ?? []);
    const isBuiltIn = found[0]?.endsWith(' -') === false;
    const rules = wanted.get(chain) ?? (isBuiltIn ? [`:${chain} ACCEPT`] : undefined);
    return rules === undefined ? [] : withAdditions(rules, before, found);
  });
  const isDeclaration = (line: string): boolean => line.startsWith(':');
  return [...lines.filter(isDeclaration), ...lines.filter((line) => !isDeclaration(line))]
    .map((line) => `${line}\n`)
    .join('');
}

const nftLoad = (name: string, text = ''): Load => ({
  argv: ['nft', '--file', '-'],
  input: `table ${name}\ndelete table ${name}\n${text}`,
});

const sortedLines = (text: string | undefined): string => text?.split('\n').sort().join() ?? '';

function tableLoads(target: Table | undefined, base: Table | undefined, now: Table | undefined): readonly Load[] {
  const table = target ?? now;
  if (table === undefined || target?.text === now?.text) return [];
  const { tool, name } = table;
  const [, shortName = ''] = name.split(' ');
  if (tool === 'nft') {
    const isUpdated = DAEMON_NAME.test(shortName) && now !== undefined && now.text !== base?.text;
    return isUpdated ? [] : [nftLoad(name, target?.text)];
  }
  const text = iptablesText(target, base, now);
  const rulesOf = (lines: string | undefined) => lines?.replace(/^:.*\n/gm, '');
  if (rulesOf(text) === rulesOf(now?.text) && sortedLines(text) === sortedLines(now?.text)) return [];
  const input = `*${shortName}\n${text.replace(/^:.*/gm, '$& [0:0]')}COMMIT\n`;
  return [...(now?.tool === 'nft' ? [nftLoad(name)] : []), { argv: [`${tool}-restore`, '--wait'], input }];
}

/**
 * Returns the programs that turn the tables `now` into `target`. What Docker, fail2ban and similar daemons have changed
 * since `base` is kept.
 */
export function loadsFor(target: readonly Table[], base: readonly Table[], now: readonly Table[]): readonly Load[] {
  const find = (tables: readonly Table[], id: string) => tables.find((table) => idOf(table) === id);
  return [...new Set([...target, ...now].map(idOf))].flatMap((id) =>
    tableLoads(find(target, id), find(base, id), find(now, id)),
  );
}
