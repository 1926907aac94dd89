import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';

/** A completion, with the input's text and caret position once it is accepted. */
export interface Suggestion {
  readonly label: string;
  readonly text: string;
  readonly caret: number;
}

interface Props {
  readonly label: string;
  readonly placeholder: string;
  readonly value: string;
  readonly suggest: (text: string, caret: number) => readonly Suggestion[];
  readonly onInput: (text: string) => void;
  readonly onAccept: (text: string) => void;
  /** The id of the error message, while the value is invalid. */
  readonly errorId?: string | undefined;
  /** Makes it the target of the `/` shortcut. */
  readonly isSearch?: true;
}

/**
 * A text input with suggestions. The arrow keys choose one, Enter or Tab accepts it, and Escape closes the list. A
 * `datalist` cannot complete a word in the middle of the text.
 */
export function Combobox(props: Props) {
  const { label, placeholder, value, onInput, errorId, isSearch } = props;
  const id = useId();
  const { input, options, active, open, close, accept, onKeyDown } = useSuggestions(props);
  useLayoutEffect(() => {
    document.getElementById(`${id}-${active}`)?.scrollIntoView({ block: 'nearest' });
  }, [active]);
  return (
    <div class="combobox">
      <input
        ref={input}
        type="text"
        role="combobox"
        aria-label={label}
        aria-autocomplete="list"
        aria-controls={id}
        aria-expanded={options.length > 0}
        aria-activedescendant={options[active] && `${id}-${active}`}
        aria-invalid={errorId !== undefined}
        aria-describedby={errorId}
        data-search={isSearch}
        autocomplete="off"
        autocapitalize="off"
        spellcheck={false}
        placeholder={placeholder}
        value={value}
        onInput={({ currentTarget }) => {
          onInput(currentTarget.value);
          if (currentTarget.value === '') close();
          else open();
        }}
        onKeyDown={onKeyDown}
        onClick={close}
        onBlur={close}
      />
      {/* Cancelling the event keeps the focus in the input. */}
      <div
        id={id}
        role="listbox"
        aria-label="Suggestions"
        tabIndex={-1}
        hidden={options.length === 0}
        onMouseDown={(event) => event.preventDefault()}
      >
        {options.map((option, at) => (
          // biome-ignore lint/a11y/useKeyWithClickEvents: the input handles the keys
          <div
            key={option.label}
            id={`${id}-${at}`}
            role="option"
            tabIndex={-1}
            aria-selected={at === active}
            onClick={() => accept(option)}
          >
            {option.label}
          </div>
        ))}
      </div>
    </div>
  );
}

function useSuggestions({ value, suggest, onAccept }: Props) {
  const input = useRef<HTMLInputElement>(null);
  const [list, setList] = useState<{ readonly caret: number; readonly active: number }>();
  const options = list === undefined ? [] : suggest(value, list.caret);
  // Nothing is chosen at first, so that Enter submits the text as it was typed.
  const active = list?.active ?? -1;
  const open = (at = -1): void => setList({ caret: input.current?.selectionStart ?? 0, active: at });
  const close = (): void => setList(undefined);
  const accept = ({ text, caret }: Suggestion): void => {
    input.current?.setRangeText(text, 0, value.length);
    input.current?.setSelectionRange(caret, caret);
    close();
    onAccept(text);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const [{ key }, chosen] = [event, options[active]];
    if (event.isComposing) return;
    if (key === 'ArrowDown') open(active + 1 < options.length ? active + 1 : 0);
    else if (key === 'ArrowUp') open((active > 0 ? active : options.length) - 1);
    else if (chosen && (key === 'Enter' || (key === 'Tab' && !event.shiftKey))) accept(chosen);
    else if (key === 'Escape' && options.length > 0) close();
    else {
      if (['Enter', 'ArrowLeft', 'ArrowRight', 'Home', 'End'].includes(key)) close();
      return;
    }
    event.preventDefault();
    event.stopPropagation();
  };
  return { input, options, active, open, close, accept, onKeyDown };
}
