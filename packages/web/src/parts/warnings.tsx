import { foldNames } from '@rolecall/protocol/fold-names';
import { printable } from '@rolecall/protocol/printable';
import type { Diagnostic } from '@rolecall/protocol/run-diagnostics';
import { CodeLink } from './code-link.tsx';
import { hintText } from './hint-text.ts';

const MAX_SHOWN = 50;

function Lines({ diagnostics }: { readonly diagnostics: readonly Diagnostic[] }) {
  return (
    <>
      {diagnostics.slice(0, MAX_SHOWN).map(({ severity, accepted, subject, message, hosts, code, hint }, i) => (
        <p key={i}>
          <span class={accepted !== undefined ? 'quiet' : CLASSES[severity]}>
            {accepted !== undefined ? 'Accepted' : LABELS[severity]}:{' '}
            {printable(`${subject}: ${message}${hosts.length === 0 ? '' : ` (${foldNames(hosts)})`}`)}
          </span>{' '}
          <CodeLink code={code} />
          <br />
          <span class="quiet">{printable(accepted === undefined ? hintText(hint) : `Reason: ${accepted}`)}</span>
        </p>
      ))}
      {diagnostics.length > MAX_SHOWN && <p class="quiet">Only the first {MAX_SHOWN} are shown.</p>}
    </>
  );
}

const LABELS = { error: 'Error', warning: 'Warning', note: 'Note' };
const CLASSES = { error: 'is-failed', warning: 'is-changed', note: 'quiet' };

const isFolded = ({ severity, accepted }: Diagnostic): boolean => severity === 'note' || accepted !== undefined;

/** Lists diagnostics. Notes and accepted warnings are folded, because they need no decision. */
export function Warnings({ diagnostics }: { readonly diagnostics: readonly Diagnostic[] }) {
  const folded = diagnostics.filter(isFolded);
  return (
    <>
      <Lines diagnostics={diagnostics.filter((diagnostic) => !isFolded(diagnostic))} />
      {folded.length > 0 && (
        <details>
          <summary>Notes and accepted warnings ({folded.length})</summary>
          <Lines diagnostics={folded} />
        </details>
      )}
    </>
  );
}
