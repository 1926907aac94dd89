import { ProgramError } from '@rolecall/roles/program';
import type { Headers, ObjectInfo } from './model.ts';

// MinIO uses metadata names as element names even if they are invalid in XML, so a strict parser would fail.

const ENTITIES: Headers = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };
const RESTORED =
  /^(content-(type|encoding|language|disposition)|cache-control|x-(amz|minio)-meta-.*|x-amz-(object-lock-.*|server-side-encryption.*))$/;

const decodeEntities = (text: string): string =>
  text.replace(/&(#?)(\w+);/g, (entity, isNumeric: string, name: string) =>
    isNumeric ? String.fromCodePoint(Number(`0${name}`)) : (ENTITIES[name] ?? entity),
  );

export const elementsIn = (xml: string, name: string): readonly string[] =>
  xml
    .split(`<${name}>`)
    .slice(1)
    .map((rest) => {
      const end = rest.indexOf(`</${name}>`);
      if (end < 0) throw new ProgramError(`MinIO's response ends inside ${name}`);
      return rest.slice(0, end);
    });

export const textIn = (xml: string, name: string): string | undefined => elementsIn(xml, name).map(decodeEntities)[0];

export function requiredIn(xml: string, name: string): string {
  const text = textIn(xml, name);
  if (text === undefined) throw new ProgramError(`MinIO's response has no ${name}`);
  return text;
}

/** Decodes a value from a listing with `encoding-type=url`. */
export const decodeKey = (text: string): string => decodeURIComponent(text.replaceAll('+', ' '));

/** Selects the headers that a restore sends. */
export function restoredHeaders(fields: readonly (readonly [string, string])[], tags: string | undefined): Headers {
  const lowered = fields.map(([name, value]) => [name.toLowerCase(), value] as const);
  const kept = lowered.filter(([name]) => RESTORED.test(name));
  return { ...Object.fromEntries(kept), ...(tags && { 'x-amz-tagging': tags }) };
}

export function parseObjects(bucket: string, xml: string): readonly ObjectInfo[] {
  return elementsIn(xml, 'Contents').map((entry) => {
    const metadata = [...(elementsIn(entry, 'UserMetadata')[0] ?? '').matchAll(/<([^/>]+)>([^<]*)<\//g)];
    const fields = metadata.map(([, name = '', value = '']) => [name, decodeEntities(value)] as const);
    return {
      bucket,
      key: decodeKey(requiredIn(entry, 'Key')),
      size: Number(requiredIn(entry, 'Size')),
      etag: requiredIn(entry, 'ETag'),
      modified: requiredIn(entry, 'LastModified'),
      headers: restoredHeaders(fields, textIn(entry, 'UserTags')),
    };
  });
}
