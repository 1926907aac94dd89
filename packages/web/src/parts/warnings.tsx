import type { RunWarning } from '@rolecall/protocol';
import { printable } from '@rolecall/protocol/printable';
import { warningText } from '@rolecall/protocol/run-result';

const MAX_WARNINGS = 50;

/** Lists the warnings of a run or a drift check. */
export const Warnings = ({ warnings }: { readonly warnings: readonly RunWarning[] }) => (
  <>
    {warnings
      .slice(0, MAX_WARNINGS)
      .map(warningText)
      .map((text) => (
        <p key={text} class="is-changed">
          Warning: {printable(text)}
        </p>
      ))}
    {warnings.length > MAX_WARNINGS && <p class="quiet">Only the first {MAX_WARNINGS} warnings are shown.</p>}
  </>
);
