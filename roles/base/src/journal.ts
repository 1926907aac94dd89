import { type Declared, type DiagnosticText, diagnostic, directory, file, service } from '@rolecall/roles';
import { JOURNAL, type Params } from './params.ts';

const DAY_SECONDS = 86_400;
const LIMITS = ['size', 'keep'] as const;

/** A host's journal. `size` in bytes and `keep` in milliseconds are the limits that the role last wrote. */
export interface ExistingJournal {
  /** Whether the host has its own limits, or the defaults would delete entries. */
  readonly isKept: boolean;
  readonly size?: number;
  readonly keep?: number;
}

function defaultOf(limit: (typeof LIMITS)[number], existing: ExistingJournal): number | undefined {
  if (!existing.isKept) return JOURNAL[limit];
  const written = existing[limit];
  return written === undefined ? undefined : Math.max(written, JOURNAL[limit]);
}

/** journald deletes only whole files, so each file covers at most a third of the retention period. */
const retention = (seconds: number) => ({
  MaxRetentionSec: `${seconds}s`,
  MaxFileSec: `${Math.min(DAY_SECONDS, Math.ceil(seconds / 3))}s`,
});

/** Returns journald's settings. An omitted limit never deletes existing entries. */
export function journalSettings(given: Params['journal'], existing: ExistingJournal): Readonly<Record<string, string>> {
  const [size, keep] = LIMITS.map((limit) => given?.[limit] ?? defaultOf(limit, existing));
  return {
    ...(size !== undefined && { SystemMaxUse: `${size}`, RuntimeMaxUse: `${size}` }),
    ...(keep !== undefined && retention(Math.floor(keep / 1000))),
  };
}

export const keptLimitWarnings = (given: Params['journal'], existing: ExistingJournal): readonly DiagnosticText[] =>
  LIMITS.filter((limit) => given?.[limit] === undefined && (defaultOf(limit, existing) ?? 0) > JOURNAL[limit]).map(
    (limit) =>
      diagnostic(
        'setting_not_reset',
        `journal.${limit} keeps its earlier value, because the default could delete logs`,
        'set it in the site',
      ),
  );

export function journal({ journal: given }: Pick<Params, 'journal'>, existing: ExistingJournal): readonly Declared[] {
  const lines = Object.entries(journalSettings(given, existing)).map(([name, value]) => `${name}=${value}`);
  if (lines.length === 0) return [];
  const content = ['# Written by Rolecall.', '[Journal]', ...lines, ''].join('\n');
  const conf = file('/etc/systemd/journald.conf.d/60-rolecall.conf', { content });
  return [directory('/etc/systemd/journald.conf.d'), conf, service('systemd-journald', { restartOn: [conf] })];
}
