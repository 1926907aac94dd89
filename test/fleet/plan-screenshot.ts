// Draws docs/images/plan.svg from a real plan on two lab hosts. Run it as root: node test/fleet/plan-screenshot.ts
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runOrThrow } from '../lab/machine/command.ts';
import { changedSite } from './harness/changed-site.ts';
import { startFleet } from './harness/fleet.ts';

const ROOT = join(import.meta.dirname, '../..');
const COLORS: Readonly<Record<string, string>> = {
  2: '#8b949e',
  31: '#ff7b72',
  32: '#7ee787',
  33: '#e3b341',
  36: '#79c0ff',
};
const [CHARACTER_WIDTH, LINE_HEIGHT, MARGIN] = [8.5, 20, 16];
// biome-ignore lint/suspicious/noControlCharactersInRegex: matches a terminal's colour codes
const COLOR_CODE = /\u001b\[(\d+)m/g;

const escaped = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');

function spans(line: string): string {
  const [plain = '', ...rest] = line.split(COLOR_CODE);
  const colored = rest.map((text, index) => {
    const color = COLORS[rest[index - 1] ?? ''];
    if (index % 2 === 0) return '';
    return color === undefined ? escaped(text) : `<tspan fill="${color}">${escaped(text)}</tspan>`;
  });
  return escaped(plain) + colored.join('');
}

function svgOf(lines: readonly string[]): string {
  const width = Math.ceil(Math.max(...lines.map((line) => line.replace(COLOR_CODE, '').length)) * CHARACTER_WIDTH);
  const texts = lines.map(
    (line, index) =>
      `<text x="${MARGIN}" y="${MARGIN + (index + 0.75) * LINE_HEIGHT}" xml:space="preserve">${spans(line)}</text>\n`,
  );
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width + 2 * MARGIN}" height="${lines.length * LINE_HEIGHT + 2 * MARGIN}" font-family="ui-monospace, Menlo, Consolas, monospace" font-size="14" fill="#e6edf3">
<title>The output of controller plan</title>
<rect width="100%" height="100%" rx="8" fill="#0d1117"/>
${texts.join('')}</svg>
`;
}

const EXAMPLE = join(ROOT, 'examples/nginx/site.ts');
const ON_TWO_HOSTS = [
  ['localhost: {}', "'web-1': {}, 'web-2': {}"],
  ["page.on(['localhost']", "page.on(['web-1', 'web-2']"],
  ["nginx.on(['localhost']", "nginx.on(['web-1', 'web-2']"],
] as const;

await using fleet = await startFleet({ hosts: ['web-1', 'web-2'], cachedPackages: ['nginx'] });
using before = changedSite(EXAMPLE, ...ON_TWO_HOSTS);
using after = changedSite(EXAMPLE, ...ON_TWO_HOSTS, ["'www.example.net'", "'www.example.net', 'shop.example.net'"]);
const applied = await fleet.cli(['apply', before.path, '-y']);
if (applied.exitCode !== 0) throw new Error(applied.stdout + applied.stderr);
// The command colours its output only on a terminal, which `script` provides.
const plan = await runOrThrow([
  ...['env', `NODE=${process.execPath}`, `BIN=${join(ROOT, 'packages/controller/bin/controller.js')}`],
  ...[`ROLECALL_DATA=${fleet.controller.data}`, `SITE=${after.path}`],
  ...['script', '-qec', '"$NODE" "$BIN" plan "$SITE" 2>/dev/null', '/dev/null'],
]);
writeFileSync(join(ROOT, 'docs/images/plan.svg'), svgOf(['$ controller plan', ...plan.trimEnd().split(/\r?\n/)]));
