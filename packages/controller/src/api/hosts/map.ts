import type { HostGroup, HostHealth, HostName } from '@rolecall/protocol';
import { isUnknown } from '@rolecall/protocol/fact-text';
import { showValue } from '@rolecall/protocol/show-value';
import { type HostView, isIncomplete, selected } from '../../query/select.ts';

const MAX_GROUPS = 60;
const MAX_TITLE_LENGTH = 200;

const { compare } = new Intl.Collator('en', { numeric: true });

function titleOf(view: HostView, path: string | null): string {
  if (path === null) return 'All hosts';
  const value = selected(view, path);
  if (isUnknown(value) || isIncomplete(view, path)) return '(unknown)';
  const text = showValue(value, path);
  if (text === '-' || text === '') return '(none)';
  return text.length > MAX_TITLE_LENGTH ? `${text.slice(0, MAX_TITLE_LENGTH)}…` : text;
}

/** Groups hosts by their value at `path`, which must be loaded. */
export function mapHosts(
  views: readonly HostView[],
  path: string | null,
  healthOf: (host: HostName) => HostHealth,
): HostGroup[] {
  const groups = [...Map.groupBy(views, (view) => titleOf(view, path))].sort(([, a], [, b]) => b.length - a.length);
  const shown = groups.slice(0, MAX_GROUPS).sort(([a], [b]) => compare(a, b));
  if (groups.length > MAX_GROUPS) shown.push(['(other values)', groups.slice(MAX_GROUPS).flatMap(([, rest]) => rest)]);
  return shown.map(([title, members]) => ({
    title,
    hosts: Object.groupBy(
      members.map(({ host }) => host.name),
      healthOf,
    ),
  }));
}
