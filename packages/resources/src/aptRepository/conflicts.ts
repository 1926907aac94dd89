import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import { lastLines, succeeded } from '../host/checked.ts';
import { textOf } from '../host/regular-file.ts';

const SOURCES_DIR = '/etc/apt/sources.list.d';

/** Makes apt parse all sources without fetching anything. It fails if any two conflict. */
const LIST = ['apt-get', 'indextargets'];

/** Returns true if apt can read this host's sources. */
export const canReadSources = async (host: Host): Promise<boolean> => succeeded(await host.query(LIST));

/** Normalizes a URI, so that trailing slashes are ignored and `file:/srv` equals `file:///srv`. */
const normalizeUri = (uri: string): string => uri.replace(/\/+$/, '').replace(/^file:\/+/, 'file:/');

/** Returns the other source files that mention any of these URIs. */
async function othersWith(host: Host, uris: readonly string[], own?: string): Promise<readonly string[]> {
  const paths = ['/etc/apt/sources.list', ...(await host.list(SOURCES_DIR)).map((name) => `${SOURCES_DIR}/${name}`)];
  const found: string[] = [];
  for (const path of paths.filter((candidate) => candidate !== own && /\.(list|sources)$/.test(candidate))) {
    const lines = ((await textOf(host, path)) ?? '').split('\n').filter((line) => !line.trim().startsWith('#'));
    const named = new Set(lines.flatMap((line) => line.split(/\s+/)).map(normalizeUri));
    if (uris.some((uri) => named.has(normalizeUri(uri)))) found.push(path);
  }
  return found;
}

/** Warns about `.list` files for the same repository, as vendors' scripts install them. */
export async function duplicateWarnings(
  host: Host,
  { uris, suites }: { readonly uris: readonly string[]; readonly suites: readonly string[] },
): Promise<readonly DiagnosticText[]> {
  const warnings: DiagnosticText[] = [];
  for (const path of await othersWith(host, uris)) {
    const entries = [...((await textOf(host, path)) ?? '').matchAll(/^\s*deb\s+(?:\[.*?\]\s*)?(\S+)\s+(\S+)/gm)];
    if (
      entries.some(
        ([, uri = '', suite = '']) => uris.map(normalizeUri).includes(normalizeUri(uri)) && suites.includes(suite),
      )
    )
      warnings.push(diagnostic('duplicate_repository', `${path} also lists this repository`));
  }
  return warnings;
}

/** Builds the error for repository `name`, whose file `own` has made apt's sources unreadable. */
export async function sourceConflictError(
  host: Host,
  { name, uris, own }: { readonly name: string; readonly uris: readonly string[]; readonly own: string },
): Promise<ResourceError> {
  const [result, others] = [await host.query(LIST), await othersWith(host, uris, own)];
  const where = others.length === 0 ? 'another source on this host' : others.join(', ');
  return new ResourceError('sources_contradict', `the repository ${name} was not added: it conflicts with ${where}.`, {
    command: LIST,
    lastLines: lastLines(result),
    hint: `Remove the repository from ${where}, or use the same key here (\`keyFile\`). Nothing was changed.`,
  });
}
