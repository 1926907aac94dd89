import { createReadStream, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { readTar } from '@rolecall/controller/offline';
import yauzl from 'yauzl';
import { fetchUrl } from '../artifacts/fetch-url.ts';
import { decompressXz } from './decompress.ts';

const MAX_FILE_BYTES = 256 * 2 ** 20;

type JsonFile = readonly [name: string, text: string];

/** Reads a file of limited size. `TextDecoder` drops a byte order mark, which `JSON.parse` would refuse. */
async function readJson(name: string, content: AsyncIterable<Uint8Array>): Promise<JsonFile> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of content) {
    bytes += chunk.length;
    if (bytes > MAX_FILE_BYTES) throw new Error(`${name} is larger than 256 MiB`);
    chunks.push(chunk);
  }
  return [name, new TextDecoder().decode(Buffer.concat(chunks))];
}

async function* readZip(path: string): AsyncGenerator<JsonFile> {
  const zip = await yauzl.openPromise(path);
  for await (const entry of zip.eachEntry())
    if (entry.fileName.endsWith('.json')) yield readJson(entry.fileName, await zip.openReadStreamPromise(entry));
}

async function* readTarXz(path: string, name: string): AsyncGenerator<JsonFile> {
  const tar = decompressXz(path, name);
  try {
    for await (const entry of readTar(tar))
      if (entry.type === 'file' && entry.name.endsWith('.json')) yield readJson(entry.name, entry.content);
    // The checksum comes after the last entry.
    for await (const _ of tar);
  } finally {
    await tar.return();
  }
}

async function* readFile(path: string, name: string): AsyncGenerator<JsonFile> {
  if (name.endsWith('.zip')) yield* readZip(path);
  else if (name.endsWith('.tar.xz')) yield* readTarXz(path, name);
  else yield readJson(name, createReadStream(path));
}

/** Yields the JSON files in a file, archive or directory, or at a URL. */
export async function* readJsonFiles(source: string): AsyncGenerator<JsonFile> {
  if (/^https?:\/\//.test(source)) {
    const url = new URL(source);
    const fetched = await fetchUrl(url, { isKnown: false }, () => {});
    try {
      yield* readFile(fetched.path, url.pathname);
    } finally {
      fetched.drop();
    }
  } else if (statSync(source).isDirectory()) {
    for (const name of readdirSync(source, { recursive: true, encoding: 'utf8' }))
      if (/\.(json|zip|tar\.xz)$/.test(name)) yield* readFile(join(source, name), name);
  } else yield* readFile(source, source);
}
