import { readFileSync } from 'node:fs';
import { query } from '../query.ts';

/** One table of the kernel's packet filter, as listed by the tool that can load it again. */
export interface Table {
  /** `nft`, or a variant of iptables such as `ip6tables-legacy`. */
  readonly tool: string;
  /** The family and the name, such as `ip filter`. */
  readonly name: string;
  readonly text: string;
}

/** iptables-nft and nft share their tables, whereas the legacy ones are separate. */
export const idOf = ({ tool, name }: Table): string => (tool.endsWith('-legacy') ? `legacy ${name}` : name);

const NOT_INSTALLED = 127;

/** Omits tables that only their own process may change, as with newer releases of firewalld. */
export const parseNft = (listing: string): readonly Table[] =>
  [...listing.matchAll(/^table (\S+ \S+) \{.*?^\}\n/gms)]
    .filter(([text]) => !/^\tflags .*\bowner\b/m.test(text))
    .map(([text, name = '']) => ({ tool: 'nft', name, text }));

/** Returns each table's chains and rules, without counters. */
export const parseIptables = (tool: string, listing: string): readonly Table[] =>
  [...listing.matchAll(/^\*(\w+)\n(.*?)^COMMIT$/gms)].map(([, name, body = '']) => ({
    tool,
    name: `${tool.startsWith('ip6') ? 'ip6' : 'ip'} ${name}`,
    text: body.replace(/^#.*\n/gm, '').replace(/^(:\S+ \S+) \[\d+:\d+\]$/gm, '$1'),
  }));

/** nft cannot load its own listing of iptables' extensions, and iptables omits the base chains that nft has added. */
export function mergeListings(nft: readonly Table[], iptables: readonly Table[]): readonly Table[] {
  const hasOwnBaseChain = ({ text }: Table): boolean =>
    /^\tchain \S*[^A-Z\s]\S* \{.*\n(\t\tcomment .*\n)?\t\ttype /m.test(text);
  const native = new Set(nft.filter(hasOwnBaseChain).map(idOf));
  const tables = [...nft, ...iptables.filter((table) => !native.has(idOf(table)))];
  return [...new Map(tables.map((table) => [idOf(table), table])).values()];
}

async function listing(...argv: readonly string[]): Promise<string> {
  const { exitCode, stdout, stderr } = await query(argv);
  if (exitCode === 0 || exitCode === NOT_INSTALLED) return stdout;
  throw new Error(`${argv[0]} could not list the rules: ${stderr.trim()}`);
}

function hasLegacyTables(family: string): boolean {
  try {
    return readFileSync(`/proc/net/${family}_tables_names`, 'utf8') !== '';
  } catch {
    return false;
  }
}

const readIptables = async (tool: string): Promise<readonly Table[]> =>
  parseIptables(tool, await listing(`${tool}-save`));

/** Reads the tables of nftables and of both iptables backends. */
export async function readTables(): Promise<readonly Table[]> {
  const tools = ['ip', 'ip6'].flatMap((family) => [
    `${family}tables-nft`,
    ...(hasLegacyTables(family) ? [`${family}tables-legacy`] : []),
  ]);
  const [nft, ...iptables] = await Promise.all([
    listing('nft', '--stateless', 'list', 'ruleset').then(parseNft),
    ...tools.map(readIptables),
  ]);
  return mergeListings(nft, iptables.flat());
}
