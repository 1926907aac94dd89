import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import yauzl from 'yauzl';
import { fetchUrl } from '../artifacts/fetch-url.ts';

const MAX_FILE_BYTES = 256 * 2 ** 20;

type JsonFile = readonly [name: string, text: string];

function checkSize(name: string, bytes: number): void {
  if (bytes > MAX_FILE_BYTES) throw new Error(`${name} is larger than 256 MiB`);
}

async function* readFile(path: string, name: string): AsyncGenerator<JsonFile> {
  if (!name.endsWith('.zip')) {
    checkSize(name, statSync(path).size);
    yield [name, readFileSync(path, 'utf8')];
    return;
  }
  const zip = await yauzl.openPromise(path);
  for await (const entry of zip.eachEntry()) {
    if (!entry.fileName.endsWith('.json')) continue;
    checkSize(entry.fileName, entry.uncompressedSize);
    yield [entry.fileName, await text(await zip.openReadStreamPromise(entry))];
  }
}

/** Yields the JSON files in a file, zip archive or directory, or at a URL. */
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
      if (/\.(json|zip)$/.test(name)) yield* readFile(join(source, name), name);
  } else yield* readFile(source, source);
}
