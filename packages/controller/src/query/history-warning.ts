import type { Input } from '@rolecall/protocol';
import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { groupOf, namedPaths } from './named-paths.ts';
import { checkedQuery } from './select.ts';

/** Returns a warning if a query about the past uses roles or labels. */
export const historyWarning = ({
  where,
  select,
}: Pick<Input<'query.at'>, 'where' | 'select'>): DiagnosticText | undefined =>
  [...namedPaths(checkedQuery(where)), ...select].some((path) => ['role', 'label'].includes(groupOf(path)))
    ? diagnostic('no_history', 'roles and labels have no history, so the query used their current values')
    : undefined;
