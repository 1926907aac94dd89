import type { Declared, RunEventOf, UseName } from '@rolecall/protocol';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { warned } from '../notes.ts';

const SCHEMA_FILE = /^\/etc\/rolecall\/facts\.d\/\.([^/]+)\.schema\.json$/;
/** The keywords that agents validate, apart from keywords with nested schemas. */
const VALIDATED = ['type', 'enum', 'const', 'required'];
const ANNOTATIONS = ['$schema', '$defs', 'id', 'title', 'description', 'default', 'examples', 'deprecated', 'readOnly'];

function ignoredKeywords(schema: unknown): readonly string[] {
  if (typeof schema !== 'object' || schema === null) return [];
  return Object.entries(schema).flatMap(([keyword, value]) => {
    if (keyword === 'properties' || keyword === 'anyOf') return Object.values(value ?? {}).flatMap(ignoredKeywords);
    if (keyword === 'items' || keyword === 'additionalProperties') return ignoredKeywords(value);
    // zod adds these to every integer and every record.
    const isImplied =
      Math.abs(value) === Number.MAX_SAFE_INTEGER ||
      (keyword === 'propertyNames' && JSON.stringify(value) === '{"type":"string"}');
    return isImplied || VALIDATED.includes(keyword) || ANNOTATIONS.includes(keyword) ? [] : [keyword];
  });
}

function ignoredIn(text: string): readonly string[] {
  try {
    return [...new Set(ignoredKeywords(JSON.parse(text)))];
  } catch {
    // The agent reports a malformed schema, as the reason why the fact is unknown.
    return [];
  }
}

/** Warns about the constraints of custom facts that hosts do not validate. */
export function factSchemaNotes(
  claims: Iterable<{ readonly use: UseName; readonly resource: Declared }>,
): readonly RunEventOf<'noted'>[] {
  const notes = new Map<string, RunEventOf<'noted'>>();
  const seen = new Set<string>();
  for (const { use, resource } of claims) {
    const name = resource.kind === 'file' ? SCHEMA_FILE.exec(resource.key)?.[1] : undefined;
    const { content } = resource.params;
    if (name === undefined || typeof content !== 'string' || seen.has(`${name} ${content}`)) continue;
    seen.add(`${name} ${content}`);
    const ignored = ignoredIn(content).join(', ');
    const message = `hosts do not validate these constraints of the fact ${name}: ${ignored}`;
    if (ignored !== '')
      notes.set(name, warned(use, diagnostic('check_skipped', message, 'move them from its schema into its program')));
  }
  return [...notes.values()];
}
