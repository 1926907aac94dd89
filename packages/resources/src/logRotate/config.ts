import { posix } from 'node:path';
import type { Host } from '../contract/host.ts';
import { textOf } from '../host/regular-file.ts';

export const MAIN_CONFIG = '/etc/logrotate.conf';

/** A log, or a pattern for logs, that logrotate's configuration names. */
export interface RotatedLog {
  readonly pattern: string;
  /** The configuration file that names it. */
  readonly file: string;
  /** True if `ignoreduplicates` applies, so that later rules for the same log are no error. */
  readonly allowsDuplicates: boolean;
}

/** Files in an included directory that logrotate skips by default. See `tabooext` in logrotate(8). */
const TABOO =
  /(^\.|~$|,v$|\.rhn-cfg-tmp-|\.(bak|cfsaved|disabled|dpkg-(bak|del|dist|new|old|tmp)|rpm(new|orig|save)|swp|ucf-(dist|new|old))$)/;
const SCRIPT_START = /^(firstaction|lastaction|prerotate|postrotate|preremove)\b/;
/** Bounds both nested includes and chains of symlinks. */
const MAX_DEPTH = 16;

type Statement =
  { readonly include: string } | { readonly patterns: readonly string[]; readonly body: string[] } | string;

const wordsOf = (line: string): readonly string[] =>
  [...line.matchAll(/"([^"]*)"|'([^']*)'|([^\s"']+)/g)].map(
    ([, double, single, bare]) => double ?? single ?? bare ?? '',
  );

/** Splits a file into includes, rules and global directives. */
function parse(text: string): readonly Statement[] {
  const statements: Statement[] = [];
  let patterns: string[] = [];
  let body: string[] | undefined;
  let isScript = false;
  for (const line of text.split('\n').map((raw) => raw.trim())) {
    if (isScript || SCRIPT_START.test(line)) isScript = !line.startsWith('endscript');
    else if (line.startsWith('}')) body = undefined;
    else if (body !== undefined) body.push(line);
    else if (/^include\s/.test(line)) statements.push({ include: wordsOf(line)[1] ?? '' });
    else if (!/^[/"'~{]/.test(line)) statements.push(line);
    else {
      patterns.push(...wordsOf(line.replace(/\{.*/, '')));
      if (!line.includes('{')) continue;
      body = [];
      statements.push({ patterns, body });
      patterns = [];
      if (line.endsWith('}')) body = undefined;
    }
  }
  return statements;
}

/** Returns the logs that logrotate's configuration names, in the order in which it reads them. */
export async function readRotatedLogs(host: Host): Promise<readonly RotatedLog[]> {
  const logs: RotatedLog[] = [];
  const seen = new Set<string>();
  let isGloballyAllowed = false;
  async function visit(path: string, file: string, depth: number): Promise<void> {
    const entry = depth > MAX_DEPTH || seen.has(path) ? undefined : await host.stat(path);
    seen.add(path);
    if (entry?.target !== undefined) return visit(posix.resolve(path, '..', entry.target), file, depth + 1);
    if (entry?.type === 'directory') {
      const names = (await host.list(path)).filter((name) => !TABOO.test(name));
      for (const name of names) await visit(`${path}/${name}`, `${path}/${name}`, depth + 1);
    }
    if (entry?.type !== 'file') return;
    for (const statement of parse((await textOf(host, path)) ?? '')) {
      if (typeof statement === 'string') isGloballyAllowed ||= statement === 'ignoreduplicates';
      else if ('include' in statement) {
        const included = posix.resolve('/', statement.include);
        await visit(included, included, depth + 1);
      } else {
        const allowsDuplicates = isGloballyAllowed || statement.body.includes('ignoreduplicates');
        logs.push(...statement.patterns.map((pattern) => ({ pattern, file, allowsDuplicates })));
      }
    }
  }
  await visit(MAIN_CONFIG, MAIN_CONFIG, 0);
  return logs;
}
