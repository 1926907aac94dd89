import { useLayoutEffect, useState } from 'preact/hooks';

interface DraftProps {
  readonly value: string;
  readonly onInput: (event: { readonly currentTarget: HTMLInputElement }) => void;
}

/** Returns the props for an input that saves on `change`. With a plain `value`, any render would reset the typed text. */
export function useDraft(saved: string): DraftProps {
  const [value, setValue] = useState(saved);
  useLayoutEffect(() => setValue(saved), [saved]);
  return { value, onInput: ({ currentTarget }) => setValue(currentTarget.value) };
}
