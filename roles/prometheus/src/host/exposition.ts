const NAME = '[a-zA-Z_:][a-zA-Z0-9_:]*';
const LABEL = String.raw`([a-zA-Z_]\w*)="(?:[^"\\]|\\[\\"n])*"`;
const LABELS = new RegExp(LABEL, 'g');
const VALUE = String.raw`NaN|[+-]Inf|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?`;
const SAMPLE = new RegExp(String.raw`^${NAME}(?:\{(?<labels>(?:${LABEL}(?:,|(?=\})))*)\})? (?<value>${VALUE})$`);
const METADATA = new RegExp(`^# (?:HELP ${NAME} .*|TYPE ${NAME} (?:counter|gauge|histogram|summary|untyped))$`);

function isSample(line: string): boolean {
  const { labels = '', value } = SAMPLE.exec(line)?.groups ?? {};
  if (value === undefined || Math.abs(Number(value)) === Number.POSITIVE_INFINITY) return false;
  // The metric's name is a label too.
  const names = ['__name__', ...Array.from(labels.matchAll(LABELS), ([, name]) => name)];
  return new Set(names).size === names.length;
}

/**
 * Returns true if Prometheus is certain to accept this page of metrics. Only the text format as client libraries write
 * it is recognized, so false does not mean that the page is invalid.
 */
export function isPlainExposition(page: string): boolean {
  const samples = page.split('\n').filter((line) => line !== '' && !METADATA.test(line));
  return !page.includes('\0') && samples.length > 0 && samples.every(isSample);
}
