import type { Change, Fault, Outcome } from '@rolecall/protocol';
import { readable } from '@rolecall/protocol/diagnostic';
import { printable } from '@rolecall/protocol/printable';
import { shownDifferences } from '@rolecall/protocol/shown-differences';
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { ErrorBox } from '../error-box.tsx';
import { StatusLabel } from '../status-label.tsx';
import { durationOf } from '../time.ts';
import { DifferencePart } from './difference-part.tsx';
import { sourceText, summarizeDifference } from './difference-text.ts';

interface Props {
  readonly change: Omit<Change, 'index'>;
  /** Outcome, duration and error, for a change that was applied. */
  readonly outcome?: Outcome | undefined;
  readonly durationMs?: number | undefined;
  readonly fault?: Fault | undefined;
  /** Whether it is initially expanded. */
  readonly open?: boolean;
  /** Content at the end of the summary line. It may contain links. */
  readonly beside?: ComponentChildren;
  /** Content below the differences. */
  readonly children?: ComponentChildren;
}

/** Shows a resource change as a summary line that expands to the full details. */
export function ChangeBox({ change, outcome, durationMs, fault, open = false, beside, children }: Props) {
  const { action, kind, key, reason, source } = change;
  const differences = shownDifferences(change);
  // Render the details lazily, because a page can have thousands of changes.
  const [isOpen, setOpen] = useState(open);
  return (
    <details class="change" open={open} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary data-row>
        <span class={`action is-${action}`}>{action}</span>{' '}
        <span class="mono">
          {kind} <b>{printable(key)}</b>
        </span>{' '}
        <span class="quiet in-short">{differences.map(summarizeDifference).join(', ')}</span>
        {outcome !== undefined && (kind === 'task' || !EXPECTED.has(outcome)) && <StatusLabel word={outcome} />}
        {beside}
      </summary>
      {isOpen && (
        <div class="differences">
          {fault && <ErrorBox fault={fault} />}
          {reason !== undefined && <p>{printable(readable(reason))}</p>}
          {differences.map((difference) => (
            <DifferencePart key={difference.property} difference={difference} />
          ))}
          <p class="quiet">
            declared at <span title={printable(source.file)}>{sourceText(source)}</span>
            {durationMs !== undefined && `, took ${tookText(durationMs)}`}
          </p>
          {children}
        </div>
      )}
    </details>
  );
}

/** Outcomes that need no label, except on Ansible's tasks, which are listed even if they changed nothing. */
const EXPECTED: ReadonlySet<Outcome> = new Set(['ok', 'changed', 'removed']);

const tookText = (ms: number): string => (ms < 1_000 ? `${Math.round(ms)} ms` : durationOf(ms));
