import { existsSync, globSync, readFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress, constants } from 'node:zlib';

/** A static file, with its Brotli-compressed form. */
export interface WebFile {
  readonly type: string;
  readonly body: Uint8Array;
  readonly brotli: Uint8Array;
}

/** Prebuilt files in a published package. A git checkout bundles them from source instead. */
const PACKED = join(import.meta.dirname, '../packed');
const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.svg': 'image/svg+xml',
};

/** Returns the web console's files by name: `index.html` and its assets. */
export async function webFiles(): Promise<ReadonlyMap<string, WebFile>> {
  const contents = existsSync(PACKED) ? packed() : await (await import('./bundle.ts')).bundlePage();
  const files = [...contents].map(async ([name, body]) => [name, await asFile(name, body)] as const);
  return new Map(await Promise.all(files));
}

const packed = (): ReadonlyMap<string, Uint8Array> =>
  new Map(globSync('*', { cwd: PACKED }).map((name) => [name, readFileSync(join(PACKED, name))]));

async function asFile(name: string, body: Uint8Array): Promise<WebFile> {
  const brotli = await promisify(brotliCompress)(body, { params: { [constants.BROTLI_PARAM_QUALITY]: 9 } });
  return { type: TYPES[extname(name)] ?? 'application/octet-stream', body, brotli };
}
