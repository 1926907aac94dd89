import type { Fault } from '@rolecall/protocol';
import type { CodeEntry } from '@rolecall/protocol/codes/entry';
import { readable } from '@rolecall/protocol/diagnostic';
import { useEffect, useState } from 'preact/hooks';
import { CodeLink } from './code-link.tsx';
import { hintText } from './hint-text.ts';

/** Looks up an error's code. The table is large, so it is loaded once there is an error to show. */
function useEntry(code: string): CodeEntry | undefined {
  const [lookup, setLookup] = useState<typeof import('@rolecall/protocol/codes/lookup')>();
  // The error may be that the controller cannot be reached.
  useEffect(() => void import('@rolecall/protocol/codes/lookup').then(setLookup, () => undefined), []);
  return lookup?.errorEntry(code);
}

/** Shows an error from the controller: its message, the command and its last output, and a hint. */
export function ErrorBox({ fault }: { readonly fault: Fault }) {
  const entry = useEntry(fault.code);
  const hint = fault.hint ?? entry?.hint;
  return (
    <div class="fault" role="alert">
      <p>
        {readable(fault.message)} <CodeLink code={fault.code} />
      </p>
      {fault.command && <pre>$ {fault.command}</pre>}
      {fault.lastLines && <pre>{readable(fault.lastLines.join('\n'))}</pre>}
      {hint && <p class="hint">{hintText(hint)}</p>}
      {entry?.manual && (
        <p>
          <a href={`/manual/${entry.manual}`} target="_blank" rel="noopener">
            Read more in the manual
          </a>
        </p>
      )}
    </div>
  );
}
