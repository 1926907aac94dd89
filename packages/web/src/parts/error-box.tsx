import type { Fault } from '@rolecall/protocol';
import { readable } from '@rolecall/protocol/diagnostic';
import { manualPathFor } from '@rolecall/protocol/manual';
import { useEffect, useState } from 'preact/hooks';
import { CodeLink } from './code-link.tsx';
import { hintText } from './hint-text.ts';

/** Returns the error's own hint, or else that of its code. The table of codes is large, so it is loaded on demand. */
function useHint({ code, hint }: Fault): string | undefined {
  const [lookup, setLookup] = useState<typeof import('@rolecall/protocol/codes/lookup')>();
  useEffect(() => {
    // The error may be that the controller cannot be reached.
    if (hint === undefined) import('@rolecall/protocol/codes/lookup').then(setLookup, () => undefined);
  }, [hint]);
  return hint ?? lookup?.errorEntry(code)?.hint;
}

/** Shows an error from the controller: its message, the command and its last output, and a hint. */
export function ErrorBox({ fault }: { readonly fault: Fault }) {
  const manual = manualPathFor(fault.code);
  const hint = useHint(fault);
  return (
    <div class="fault" role="alert">
      <p>
        {readable(fault.message)} <CodeLink code={fault.code} />
      </p>
      {fault.command && <pre>$ {fault.command}</pre>}
      {fault.lastLines && <pre>{readable(fault.lastLines.join('\n'))}</pre>}
      {hint && <p class="hint">{hintText(hint)}</p>}
      {manual && (
        <p>
          <a href={manual} target="_blank" rel="noopener">
            Read more in the manual
          </a>
        </p>
      )}
    </div>
  );
}
