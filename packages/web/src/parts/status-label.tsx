import type { ComponentChildren } from 'preact';

/** Colour for each status. The status is always shown as text too. */
const TONES: Readonly<Record<string, string>> = {
  ok: 'ok',
  linked: 'ok',
  connected: 'ok',
  active: 'ok',
  healthy: 'ok',
  succeeded: 'ok',
  complete: 'ok',
  held: 'waiting',
  'drill-failed': 'failed',
  'wrong-key': 'failed',
  late: 'failed',
  missing: 'changed',
  soaking: 'running',
  paused: 'waiting',
  unhealthy: 'failed',
  'fix-available': 'failed',
  'no-fix': 'waiting',
  'restart-needed': 'changed',
  changed: 'changed',
  removed: 'changed',
  running: 'running',
  working: 'running',
  draining: 'running',
  probing: 'running',
  waiting: 'waiting',
  drifted: 'changed',
  'would change': 'changed',
  planning: 'running',
  'being cancelled': 'running',
  'known later': 'waiting',
  failed: 'failed',
  revoked: 'failed',
  unreachable: 'away',
  away: 'away',
  offline: 'away',
  cancelled: 'away',
  skipped: 'away',
  unknown: 'away',
};

/** Returns the suffix of a status's `is-…` CSS class. */
export const toneOf = (word: string): string => TONES[word] ?? 'away';

/** A coloured status label. */
export function StatusLabel({ word, children }: { readonly word: string; readonly children?: ComponentChildren }) {
  return <span class={`state is-${toneOf(word)}`}>{children ?? (word === 'away' ? 'offline' : word)}</span>;
}
