import type { IncomingMessage, ServerResponse } from 'node:http';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { type WebFile, webFiles } from '@rolecall/web/build';
import { memoizeAsync } from '../memoize-async.ts';

/** First path segments that are routed on the client. */
const PAGES = [
  '',
  'changes',
  'runs',
  'hosts',
  'sites',
  'plans',
  'vulnerabilities',
  'patch',
  'runbooks',
  'schedules',
  'backups',
  'terminal',
  'admin',
] as const;

/** Content security policy: same-origin resources only, and no framing. */
const policy = (styles: string): string =>
  [
    "default-src 'none'",
    "script-src 'self'",
    `style-src ${styles}`,
    "img-src 'self' data:",
    "connect-src 'self'",
    "base-uri 'none'",
    "form-action 'self'",
    "frame-ancestors 'none'",
  ].join('; ');
const POLICY = policy("'self'");
/** xterm injects inline styles for its colors. */
const TERMINAL_POLICY = policy("'self' 'unsafe-inline'");

const HEADERS = {
  'x-content-type-options': 'nosniff',
  'referrer-policy': 'same-origin',
  'cross-origin-opener-policy': 'same-origin',
};

const files = memoizeAsync(webFiles);

type Answer = (
  _: unknown,
  request: IncomingMessage,
  response: ServerResponse,
  words: readonly string[],
) => Promise<void>;

/** Serves the same document for every client-side route. The page fetches its data afterwards. */
const page: Answer = async (_, request, response) => {
  const document = (await files()).get('index.html');
  if (document === undefined) throw new ControllerError('not_found', 'the web console has not been built');
  const isTerminal = /^\/terminal\b/.test(request.url ?? '');
  response.setHeader('content-security-policy', isTerminal ? TERMINAL_POLICY : POLICY);
  send(request, response, document, 'no-cache');
};

/** Serves an asset. Asset names contain a content hash, so browsers can cache them forever. */
const file: Answer = async (_, request, response, segments) => {
  const found = segments.length === 1 ? (await files()).get(segments[0] ?? '') : undefined;
  if (found === undefined) throw new ControllerError('not_found', 'not found');
  send(request, response, found, 'public, max-age=31536000, immutable');
};

function send(
  request: IncomingMessage,
  response: ServerResponse,
  { type, body, brotli }: WebFile,
  cacheControl: string,
): void {
  const acceptsBrotli = /\bbr\b/.test(String(request.headers['accept-encoding']));
  const content = acceptsBrotli ? brotli : body;
  response.writeHead(200, {
    ...HEADERS,
    'content-type': type,
    'content-length': content.length,
    'cache-control': cacheControl,
    vary: 'accept-encoding',
    ...(acceptsBrotli ? { 'content-encoding': 'br' } : {}),
  });
  response.end(content);
}

/** Routes for the web page and its assets. */
export const pageRoutes = {
  ...(Object.fromEntries(PAGES.map((name) => [name, { GET: page }])) as Record<
    (typeof PAGES)[number],
    { GET: Answer }
  >),
  web: { GET: file },
};
