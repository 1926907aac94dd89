import { useEffect, useRef, useState } from 'preact/hooks';
import { Combobox } from '../../parts/combobox.tsx';
import { completeExpression } from './completion.ts';
import { type Search, searchIn } from './search.ts';

/** Debounce delay for expressions, since a partial one is invalid. */
const DEBOUNCE_MS = 400;

interface Props {
  readonly search: Search;
  readonly seek: (search: Search) => void;
  /** Fact names to complete. */
  readonly paths: readonly string[];
  readonly errorId: string | undefined;
}

/** Search box. A name filter applies immediately, and an expression is debounced. */
export function SearchForm({ search, seek, paths, errorId }: Props) {
  const shown = search.where || search.name;
  const [typed, setTyped] = useState(shown);
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  const form = useRef<HTMLFormElement>(null);
  const submitted = useRef(shown);
  // Sync with external changes, such as a link or button.
  useEffect(() => {
    if (shown !== submitted.current) setTyped(shown);
    submitted.current = shown;
  }, [shown]);
  useEffect(() => () => clearTimeout(timer.current), []);
  const submit = (text: string): void => {
    clearTimeout(timer.current);
    const next = searchIn(text);
    submitted.current = next.where || next.name;
    seek(next);
  };
  const submitSoon = (text: string): void => {
    // Don't report a syntax error while the user is still choosing a completion.
    const isChoosing = (): boolean => form.current?.querySelector('[aria-expanded="true"]') != null;
    timer.current = setTimeout(() => (isChoosing() ? submitSoon(text) : submit(text)), DEBOUNCE_MS);
  };
  const change = (text: string): void => {
    setTyped(text);
    clearTimeout(timer.current);
    if (searchIn(text).where === '') submit(text);
    else submitSoon(text);
  };
  return (
    <form
      ref={form}
      class="seek"
      onSubmit={(event) => {
        event.preventDefault();
        submit(typed);
      }}
    >
      <Combobox
        isSearch
        label="Search hosts"
        placeholder="A name, or an expression: memory < 4 GB and label.tier = app"
        value={typed}
        suggest={(text, caret) => completeExpression(text, caret, paths)}
        onInput={change}
        onAccept={change}
        errorId={errorId}
      />
    </form>
  );
}
