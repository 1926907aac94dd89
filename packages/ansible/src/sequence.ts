import { JinjaError } from './jinja/error.ts';

const SHORTCUT = /^(?:(\d+)-)?(\d+)(?:\/(\d+))?(?::(.+))?$/;

function optionsIn(text: string): Readonly<Record<string, string | undefined>> {
  const [isShortcut, start, end, stride, format] = SHORTCUT.exec(text.trim()) ?? [];
  if (isShortcut) return { start, end, stride, format };
  const words = [...text.matchAll(/(\w+)=(?:"(.*?)"|'(.*?)'|(\S+))/g)];
  return Object.fromEntries(words.map(([, name, ...values]) => [name, values.find((value) => value !== undefined)]));
}

/**
 * Returns the items of `with_sequence`, such as `start=1 end=3 format=web%02d` or `1-3:web%02d`.
 * @param isLenient returns no items instead of throwing, as code that earlier imports generated expects
 */
export function sequence(text: string, isLenient: boolean): readonly string[] {
  const {
    start = '1',
    stride = '1',
    end,
    count,
    format = '%d',
  } = isLenient && !text.includes('=') ? {} : optionsIn(text);
  const [first, step] = [Number(start), Number(stride)];
  const last = end === undefined ? first + (Number(count) - 1) * step : Number(end);
  const length = Math.max(0, Math.floor((last - first) / step) + 1);
  if (!isLenient && !(Number.isFinite(length) && /^[^%]*%0?\d*[dx][^%]*$/.test(format)))
    throw new JinjaError('unsupported', `\`with_sequence: ${text}\` is not supported: use range()`);
  return Array.from({ length }, (_, i) =>
    format.replace(/%(0?)(\d*)([dx])/, (_whole, zero, width, type) =>
      (first + i * step).toString(type === 'x' ? 16 : 10).padStart(Number(width), zero === '' ? ' ' : '0'),
    ),
  );
}
