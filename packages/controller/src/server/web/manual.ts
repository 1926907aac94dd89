import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { extname, join, relative } from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress, constants } from 'node:zlib';
import type { WebFile } from '@rolecall/web/build';
import { memoizeAsync } from '../memoize-async.ts';

/** The directory in a published package, and the output of `npm run docs:build` in a checkout. */
const DIRECTORIES = ['../../../manual', '../../../../../dist/manual'].map((path) => join(import.meta.dirname, path));

const NOT_BUILT = `The manual has not been built.

In a clone of Rolecall, run "npm run docs:build", and reload this page.
An installation from a git URL has no manual. Install a package instead, or read docs/README.md in the repository.
`;

const HEADERS = {
  'content-security-policy': [
    "default-src 'none'",
    "script-src 'self'",
    "style-src 'self'",
    // Syntax highlighting sets its colors in style attributes.
    "style-src-attr 'unsafe-inline'",
    "img-src 'self' data:",
    "connect-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
  ].join('; '),
  'x-content-type-options': 'nosniff',
  'referrer-policy': 'same-origin',
  'cross-origin-opener-policy': 'same-origin',
  'cache-control': 'no-cache',
};

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.json': 'application/json',
  '.svg': 'image/svg+xml',
  '.webp': 'image/webp',
  '.png': 'image/png',
};

/** Each file is read once, on first use, so anonymous requests cannot use more memory than the manual's size. */
type Files = ReadonlyMap<string, () => Promise<WebFile>>;

async function listFiles(directory: string): Promise<Files> {
  const entries = await readdir(directory, { recursive: true, withFileTypes: true });
  const paths = entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name));
  return new Map(paths.map((path) => [relative(directory, path), memoizeAsync(() => loadFile(path))]));
}

async function loadFile(path: string): Promise<WebFile> {
  const body = await readFile(path);
  const brotli = await promisify(brotliCompress)(body, { params: { [constants.BROTLI_PARAM_QUALITY]: 5 } });
  return { type: TYPES[extname(path)] ?? 'application/octet-stream', body, brotli };
}

/** Release 0.2.0 printed links such as `how-to/drift`, without the page's directory. */
function movedPage(files: Files, name: string): string | undefined {
  const page = /^how-to(\/[a-z-]+)(\.html)?$/.exec(name)?.[1];
  if (page === undefined) return undefined;
  const file = [...files.keys()].find((path) => path.startsWith('how-to/') && path.endsWith(`${page}.html`));
  return file?.slice(0, -'.html'.length);
}

async function serve(files: Files, name: string, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const found = files.get(name) ?? files.get(`${name || 'index'}.html`);
  const moved = found === undefined ? movedPage(files, name) : undefined;
  if (moved !== undefined) return void response.writeHead(308, { location: `/manual/${moved}` }).end();
  const file = await (found ?? files.get('404.html'))?.();
  if (file === undefined) return sendNotBuilt(response);
  const acceptsBrotli = /\bbr\b/.test(String(request.headers['accept-encoding']));
  const content = acceptsBrotli ? file.brotli : file.body;
  response.writeHead(found === undefined ? 404 : 200, {
    ...HEADERS,
    'content-type': file.type,
    'content-length': content.length,
    vary: 'accept-encoding',
    ...(acceptsBrotli && { 'content-encoding': 'br' }),
    // Asset names contain a content hash.
    ...(found !== undefined &&
      name.startsWith('assets/') && { 'cache-control': 'public, max-age=31536000, immutable' }),
  });
  response.end(content);
}

function sendNotBuilt(response: ServerResponse): void {
  response.writeHead(404, { ...HEADERS, 'content-type': 'text/plain; charset=utf-8' }).end(NOT_BUILT);
}

type Handler = (
  _: unknown,
  request: IncomingMessage,
  response: ServerResponse,
  segments: readonly string[],
) => Promise<void>;

/** `GET /manual/…`: serves the first of `directories` that has a manual. It needs no sign-in. */
export function manualRoute(directories: readonly string[] = DIRECTORIES): { readonly GET: Handler } {
  const builds = directories.map((directory) => ({ directory, files: memoizeAsync(() => listFiles(directory)) }));
  return {
    async GET(_, request, response, segments) {
      if (segments.length === 0) return void response.writeHead(308, { location: '/manual/' }).end();
      const build = builds.find(({ directory }) => existsSync(join(directory, 'index.html')));
      if (build === undefined) sendNotBuilt(response);
      else await serve(await build.files(), segments.join('/'), request, response);
    },
  };
}
