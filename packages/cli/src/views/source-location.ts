import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { Source } from '@rolecall/protocol';
import { ORIGINS_FILE, type Origins } from '@rolecall/protocol/origins';

/** Matches a file in the cache of converted playbooks. */
const CONVERTED = /^((?:.*\/)?playbooks\/[0-9a-f]{20})\/(.+\.ts)$/;

const originsBySite = new Map<string, Origins>();

function readOrigins(directory: string): Origins {
  try {
    return JSON.parse(readFileSync(join(directory, ORIGINS_FILE), 'utf8')) as Origins;
  } catch {
    // The playbook was converted on another machine, or the cache has been cleared.
    return {};
  }
}

/** Returns the YAML line from which a place in a converted playbook was generated. Other places stay as they are. */
function original(source: Source): Source {
  const [, directory, file] = CONVERTED.exec(source.file) ?? [];
  if (directory === undefined || file === undefined) return source;
  const origins = originsBySite.get(directory) ?? readOrigins(directory);
  originsBySite.set(directory, origins);
  const origin = origins[file]?.findLast(({ from }) => from <= source.line);
  return origin === undefined ? source : { file: origin.file, line: origin.line, column: 1 };
}

/** Formats a source location as `FILE:LINE:COLUMN`, with a relative path if that is shorter. */
export function showSource(source: Source): string {
  const { file, line, column } = original(source);
  const relativePath = file.startsWith('/') ? relative(process.cwd(), file) : file;
  return `${relativePath.length < file.length ? relativePath : file}:${line}:${column}`;
}
