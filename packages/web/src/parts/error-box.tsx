import type { Fault } from '@rolecall/protocol';
import { manualPathFor } from '@rolecall/protocol/manual';
import { hintText } from './hint-text.ts';

/** Shows an error from the controller: its message, the command and its last output, and a hint. */
export function ErrorBox({ fault }: { readonly fault: Fault }) {
  const manual = manualPathFor(fault.code);
  return (
    <div class="fault" role="alert">
      <p>{fault.message}</p>
      {fault.command && <pre>$ {fault.command}</pre>}
      {fault.lastLines && <pre>{fault.lastLines.join('\n')}</pre>}
      {fault.hint && <p class="hint">{hintText(fault.hint)}</p>}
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
