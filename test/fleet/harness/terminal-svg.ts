const COLORS: Readonly<Record<string, string>> = {
  2: '#8b949e',
  31: '#ff7b72',
  32: '#7ee787',
  33: '#e3b341',
  36: '#79c0ff',
};
const [CHARACTER_WIDTH, LINE_HEIGHT, MARGIN] = [8.5, 20, 16];
const FRAME_SECONDS = 0.5;
const LAST_FRAME_SECONDS = 8;
// biome-ignore lint/suspicious/noControlCharactersInRegex: matches a terminal's colour codes
const COLOR_CODE = /\u001b\[(\d+)m/g;

/** The lines on a terminal, with colour codes. */
export type Frame = readonly string[];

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

/** The frames are stacked above the last one, which therefore shows wherever animations are turned off. */
function animation(steps: number, height: number): string {
  const seconds = steps * FRAME_SECONDS + LAST_FRAME_SECONDS;
  const end = Math.round((100 * steps * FRAME_SECONDS) / seconds);
  return `<style>
@keyframes play { from { transform: translateY(${steps * height}px) } ${end}%, to { transform: none } }
@media (prefers-reduced-motion: no-preference) { g { animation: play ${seconds}s steps(${steps}) infinite } }
</style>
`;
}

/** Draws a terminal as an SVG image. Several frames play in a loop. */
export function terminalSvg(title: string, frames: readonly Frame[]): string {
  const columns = Math.max(...frames.flat().map((line) => line.replace(COLOR_CODE, '').length));
  const width = Math.ceil(columns * CHARACTER_WIDTH) + 2 * MARGIN;
  const height = Math.max(...frames.map(({ length }) => length)) * LINE_HEIGHT + 2 * MARGIN;
  const steps = frames.length - 1;
  const texts = frames.flatMap((lines, frame) =>
    lines.map((line, row) => {
      const y = (frame - steps) * height + MARGIN + (row + 0.75) * LINE_HEIGHT;
      return line === '' ? '' : `<text x="${MARGIN}" y="${y}" xml:space="preserve">${spans(line)}</text>\n`;
    }),
  );
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" font-family="ui-monospace, Menlo, Consolas, monospace" font-size="14" fill="#e6edf3">
<title>${escaped(title)}</title>
${steps > 0 ? animation(steps, height) : ''}<rect width="100%" height="100%" rx="8" fill="#0d1117"/>
<g>
${texts.join('')}</g>
</svg>
`;
}
