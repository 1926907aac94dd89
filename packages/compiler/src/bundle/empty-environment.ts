import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import type { SourceWarning } from '@rolecall/protocol/source-warning';
import { inComment } from './in-comment.ts';
import { locate } from './local-files.ts';

const ENVIRONMENT = /\bprocess\.env\b/;

/** Warns about the first use of `process.env` in each of the site's own modules. It is silently empty in a site. */
export function readsEnvironment(modules: readonly string[], from: string): readonly SourceWarning[] {
  return modules.flatMap((path) => {
    if (!/\.[cm]?[jt]sx?$/.test(path) || path.includes('/node_modules/')) return [];
    const text = readFileSync(path, 'utf8');
    const at = ENVIRONMENT.exec(text)?.index;
    if (at === undefined || inComment(text, at)) return [];
    const { line, column } = locate(path, text, at);
    const message = 'process.env is empty in a site';
    return [{ code: 'no_environment', message, at: { file: relative(from, path), line, column: column + 1 } }];
  });
}
