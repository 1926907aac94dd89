import { type DiagnosticText, diagnostic, RoleError, valuesByHost } from '@rolecall/roles';
import type { Observed } from './observed.ts';

/** Memory limit if neither the site nor an existing server sets one. */
export const DEFAULT_LIMIT = 256 * 2 ** 20;

const formatMib = (bytes: number): string => `${Math.ceil(bytes / 2 ** 20)} MiB`;

/** Rejects lowering the limit below current usage, which would make Redis reject all writes or evict keys. */
function checkLimit({ server }: Observed, limit: number): void {
  for (const [host, { used, limit: before }] of valuesByHost(server)) {
    const isLowered = limit !== 0 && (before === 0 || limit < before);
    if (isLowered && used > limit) {
      throw new RoleError(
        'bad_params',
        `Redis on ${host} holds ${formatMib(used)}, but maxMemory would be ${formatMib(limit)}: raise it, ideally to twice the current usage`,
      );
    }
  }
}

/**
 * Returns the memory limit to use if the site sets none: the previous limit, but at least the default. Returns
 * undefined if the site sets a limit or there is no previous one. Throws if the limit is below current usage.
 */
export function memoryLimit(answers: Observed, desired: number | undefined): number | undefined {
  const recorded = valuesByHost(answers.limit).map(([, limit]) => limit);
  // An apply records its limit while staging, and may then stop. Prefer a recorded limit that a server really has.
  const inEffect = recorded.filter((limit) =>
    valuesByHost(answers.server).some(([, server]) => server.limit === limit),
  );
  const applied = inEffect.length > 0 ? inEffect : recorded;
  // Ignore servers without keys, because no limit can harm them.
  const running = valuesByHost(answers.server).flatMap(([, { keys, limit }]) => (keys > 0 ? [limit] : []));
  const before = applied.length > 0 ? applied : running;
  const fallback = before.includes(0) ? 0 : Math.max(DEFAULT_LIMIT, ...before);
  checkLimit(answers, desired ?? fallback);
  return desired === undefined && before.length > 0 ? fallback : undefined;
}

/** Warns if `memoryLimit` keeps a limit that a fresh installation would not have. */
export function keptLimitWarnings(kept = DEFAULT_LIMIT): readonly DiagnosticText[] {
  if (kept === DEFAULT_LIMIT) return [];
  const limit = kept === 0 ? 'unlimited' : formatMib(kept);
  return [
    diagnostic(
      'setting_not_reset',
      `maxMemory is not set, so the servers keep their current value (${limit})`,
      'set it in the site',
    ),
  ];
}
