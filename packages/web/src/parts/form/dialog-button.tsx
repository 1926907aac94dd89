import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Form } from './form.tsx';
import type { Values } from './values.ts';

interface Props {
  readonly label: string;
  /** Names the dialog. Defaults to `label`, like `submit`. */
  readonly title?: string;
  readonly submit?: string;
  readonly isPrimary?: boolean;
  readonly onSubmit: (values: Values) => Promise<unknown>;
  readonly children: ComponentChildren;
}

/** A button that opens a form in a dialog. The dialog closes when the form has succeeded. */
export function DialogButton({ label, title = label, submit = label, isPrimary, onSubmit, children }: Props) {
  const dialog = useRef<HTMLDialogElement>(null);
  const [isOpen, setOpen] = useState(false);
  useLayoutEffect(() => dialog.current?.showModal(), [isOpen]);
  const close = (): void => dialog.current?.close();
  return (
    <>
      <button type="button" class={isPrimary ? 'primary' : undefined} onClick={() => setOpen(true)}>
        {label}…
      </button>
      {isOpen && (
        <dialog ref={dialog} aria-label={title} onClose={() => setOpen(false)}>
          <h2>{title}</h2>
          <Form
            label={submit}
            onSubmit={(values) => onSubmit(values).then(close)}
            beside={
              <button type="button" onClick={close}>
                Close
              </button>
            }
          >
            {children}
          </Form>
        </dialog>
      )}
    </>
  );
}
