import { flagIn, RoleError, spanText, withFlag } from '@rolecall/roles';

const FLAG = 'storage.tsdb.retention.time';
const OLD_FLAG = 'storage.tsdb.retention';
const SIZE_FLAG = 'storage.tsdb.retention.size';
const DAY = 86_400_000;
export const DEFAULT_RETENTION_MS = 15 * DAY;
const MILLISECONDS: Readonly<Record<string, number>> = {
  ms: 1,
  s: 1_000,
  m: 60_000,
  h: 3_600_000,
  d: DAY,
  w: 7 * DAY,
  y: 365 * DAY,
};

/** Parses a Prometheus duration such as `1d12h` into milliseconds. */
const parseDuration = (text: string): number =>
  [...text.matchAll(/(\d+)(ms|[smhdwy])/g)].reduce(
    (sum, [, amount, unit]) => sum + Number(amount) * (MILLISECONDS[unit ?? ''] ?? 0),
    0,
  );

const days = (ms: number): string => `${Math.round((ms / DAY) * 10) / 10} days`;

/**
 * Returns the retention in milliseconds that the arguments set. The default is 15 days, or unlimited if only a size
 * limit is set.
 */
function retentionOf(args: readonly string[]): number {
  const configured = parseDuration(flagIn(args, FLAG) ?? flagIn(args, OLD_FLAG) ?? '');
  if (configured > 0) return configured;
  return flagIn(args, SIZE_FLAG) === undefined ? DEFAULT_RETENTION_MS : Number.POSITIVE_INFINITY;
}

/** The site's retention parameters. */
export interface RetentionParams {
  readonly retention?: number | undefined;
  readonly deleteOlder: boolean;
}

/**
 * Returns the arguments with the site's retention applied. Prometheus deletes older data on its next start, so
 * shortening the retention of a server that was set up by hand requires `deleteOlder`.
 * @throws RoleError `bad_params`
 */
export function withRetention(
  args: readonly string[],
  { retention, deleteOlder }: RetentionParams,
  { host, ours }: { readonly host: string; readonly ours: boolean },
): readonly string[] {
  const current = retentionOf(args);
  if (retention === undefined || retention === current) return args;
  if (retention < current && !ours && !deleteOlder) {
    throw new RoleError(
      'bad_params',
      `${host} keeps metrics ${current === Number.POSITIVE_INFINITY ? 'indefinitely' : `for ${days(current)}`}, ` +
        `so a retention of ${days(retention)} would delete older data: omit \`retention\` to keep it, or set deleteOlder: true`,
    );
  }
  return withFlag(withFlag(args, OLD_FLAG), FLAG, spanText(retention));
}
