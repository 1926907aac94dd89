import type { Applied } from '../engine.ts';
import { JinjaError } from '../error.ts';
import { Callable, type Dict, floatOf, isTrue, TimeValue, textOf } from '../values.ts';

const DAY_MS = 86_400_000;
const MONTHS = 'January February March April May June July August September October November December'.split(' ');
const WEEKDAYS = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ');
const SHORTHANDS: Readonly<Record<string, string>> = { F: '%Y-%m-%d', T: '%H:%M:%S', D: '%m/%d/%y', R: '%H:%M' };

const padded = (value: number, width = 2, fill = '0'): string => String(value).padStart(width, fill);
const offsetText = (minutes: number, separator = ''): string =>
  `${minutes < 0 ? '-' : '+'}${padded(Math.floor(Math.abs(minutes) / 60))}${separator}${padded(Math.abs(minutes) % 60)}`;
const localOffset = (ms: number): number => -new Date(ms).getTimezoneOffset();

/** Python's `timedelta`. */
class Duration extends TimeValue {
  readonly ms: number;

  constructor(ms: number) {
    super();
    this.ms = ms;
  }

  get members() {
    const days = Math.floor(this.ms / DAY_MS);
    const seconds = Math.floor((this.ms - days * DAY_MS) / 1000);
    return { days, seconds, total_seconds: new Callable(() => floatOf(this.ms / 1000)) };
  }

  toJSON(): string {
    const { days } = this.members;
    const time = new Moment(this.ms - days * DAY_MS).toJSON().replace(/^\S+ 0?/, '');
    return days === 0 ? time : `${days} ${Math.abs(days) === 1 ? 'day' : 'days'}, ${time}`;
  }

  minus(other: TimeValue): TimeValue {
    return new Duration(this.ms - other.ms);
  }
}

/** Python's `datetime`, to the millisecond. */
export class Moment extends TimeValue {
  readonly ms: number;
  /** Its UTC fields hold the wall-clock time. */
  readonly #wall: Date;
  /** In minutes. Undefined for a time without a zone. */
  readonly #offset: number | undefined;

  constructor(wallMs: number, offset?: number) {
    super();
    this.#wall = new Date(wallMs);
    this.#offset = offset;
    this.ms = wallMs - (offset ?? 0) * 60_000;
  }

  get #epochMs(): number {
    return this.#offset === undefined ? this.ms - localOffset(this.ms) * 60_000 : this.ms;
  }

  get members(): Dict {
    const [year, month, day, hour, minute, second] = this.format('%Y %m %d %H %M %S').split(' ').map(Number);
    return {
      ...{ year, month, day, hour, minute, second },
      strftime: new Callable(([pattern]) => this.format(textOf(pattern))),
      isoformat: new Callable(() => this.toJSON().replace(' ', 'T')),
      timestamp: new Callable(() => floatOf(this.#epochMs / 1000)),
      weekday: new Callable(() => (this.#wall.getUTCDay() + 6) % 7),
    };
  }

  toJSON(): string {
    const zone = this.#offset === undefined ? '' : offsetText(this.#offset, ':');
    return `${this.format(this.#wall.getUTCMilliseconds() === 0 ? '%F %T' : '%F %T.%f')}${zone}`;
  }

  minus(other: TimeValue): TimeValue {
    if (other instanceof Moment) return new Duration(this.ms - other.ms);
    return new Moment(this.#wall.getTime() - other.ms, this.#offset);
  }

  format(pattern: string): string {
    const wall = this.#wall;
    const [Y = '', m, d, H, M, S, ms] = wall.toISOString().split(/\D/);
    const [month, weekday, hour] = [MONTHS[wall.getUTCMonth()], WEEKDAYS[wall.getUTCDay()], wall.getUTCHours()];
    const fields: Dict = {
      ...{ Y, m, d, H, M, S, y: Y.slice(2), f: `${ms}000`, e: padded(Number(d), 2, ' '), '%': '%' },
      ...{ B: month, b: month?.slice(0, 3), A: weekday, a: weekday?.slice(0, 3) },
      ...{ I: padded(hour % 12 || 12), p: hour < 12 ? 'AM' : 'PM', w: wall.getUTCDay(), u: wall.getUTCDay() || 7 },
      j: padded(Math.floor((wall.getTime() - Date.UTC(Number(Y), 0)) / DAY_MS) + 1, 3),
      s: Math.floor(this.#epochMs / 1000),
      z: this.#offset === undefined ? '' : offsetText(this.#offset),
    };
    return pattern.replace(/%(.?)/g, (_, code: string) => {
      if (code in SHORTHANDS) return this.format(SHORTHANDS[code] ?? '');
      return String(fields[code] ?? unsupported(code));
    });
  }
}

function unsupported(code: string): never {
  throw new JinjaError('unsupported', `%${code} is not supported in a date format`);
}

const PATTERNS: Readonly<Record<string, string>> = {
  ...Object.fromEntries([...'mdHMSy'].map((code) => [code, '\\d{1,2}'])),
  ...Object.fromEntries([...'aAbB'].map((code) => [code, '[a-z]+'])),
  ...{ Y: '\\d{4}', f: '\\d{1,6}', z: 'Z|[+-]\\d\\d:?\\d\\d', Z: 'UTC|GMT' },
};

/** Python's `datetime.strptime`. */
function parse(text: string, format: string): Moment {
  const source = format.replace(/%(.)|\s+|\W/g, (part, code: string | undefined) => {
    if (code !== undefined) return `(?<${code}>${PATTERNS[code] ?? unsupported(code)})`;
    return part.trim() === '' ? '\\s+' : `\\${part}`;
  });
  const fields = new RegExp(`^${source}$`, 'i').exec(text)?.groups;
  const { Y = '1900', y, m = '1', d = '1', H = '0', M = '0', S = '0', f = '0', B, b = B, z } = fields ?? {};
  const year = y === undefined ? Number(Y) : Number(y) + (Number(y) < 69 ? 2000 : 1900);
  const isNamed = (name: string) => [name, name.slice(0, 3)].some((own) => own.toLowerCase() === b?.toLowerCase());
  const month = b === undefined ? Number(m) - 1 : MONTHS.findIndex(isNamed);
  const wall = new Date(Date.UTC(year, month, Number(d), Number(H), Number(M), Number(S), Number(`0.${f}`) * 1000));
  const found = [wall.getUTCMonth(), wall.getUTCDate(), wall.getUTCHours(), wall.getUTCMinutes()];
  if (fields === undefined || String(found) !== String([month, d, H, M].map(Number)))
    throw new JinjaError('value', `"${text}" is not a valid time in the format ${format}`);
  const [, sign = '+', hours = 0, minutes = 0] = /([+-])(\d\d):?(\d\d)/.exec(z ?? '') ?? [];
  return new Moment(
    wall.getTime(),
    z === undefined ? undefined : Number(`${sign}1`) * (60 * Number(hours) + Number(minutes)),
  );
}

/** Like `now`, these use the host's clock and time zone. */
export const dateFilters: Readonly<Record<string, Applied>> = {
  to_datetime: (value, [format = '%Y-%m-%d %H:%M:%S'], named) => parse(textOf(value), textOf(named.format ?? format)),
  strftime: (value, [second, utc = false], named) => {
    const given = named.second ?? second ?? null;
    const ms = given === null ? Date.now() : Number(textOf(given)) * 1000;
    if (Number.isNaN(ms)) throw new JinjaError('value', `strftime: ${textOf(given)} is not a number of seconds`);
    const offset = isTrue(named.utc ?? utc) ? 0 : localOffset(ms);
    return new Moment(ms + offset * 60_000, offset).format(textOf(value));
  },
};

export const now = new Callable(([utc = false, format = null], named) => {
  const moment = new Moment(Date.now() + (isTrue(named.utc ?? utc) ? 0 : localOffset(Date.now()) * 60_000));
  return (named.fmt ?? format) === null ? moment : moment.format(textOf(named.fmt ?? format));
});
