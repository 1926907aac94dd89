import { nearestFirst } from '@rolecall/protocol/nearest';
import { useState } from 'preact/hooks';
import { Combobox } from '../../parts/combobox.tsx';
import { STANDARD_COLUMNS, standardColumnFor } from './columns.ts';
import { completePath } from './completion.ts';
import { type ColumnChoice, DEFAULT_CHOICE } from './use-column-choice.ts';

interface Props {
  readonly choice: ColumnChoice;
  readonly choose: (choice: ColumnChoice) => void;
  /** The known fact names. Empty while they load, or if the token may not list them. */
  readonly paths: readonly string[];
}

const toggled = (list: readonly string[], item: string): readonly string[] =>
  list.includes(item) ? list.filter((other) => other !== item) : [...list, item];

/** Shows or hides the standard columns, and adds any fact as a column. */
export function ColumnPicker(props: Props) {
  const {
    choice: { facts, hidden },
    choose,
  } = props;
  // A fact stays listed after it is unchecked, so that the focus is not lost.
  const [listed, setListed] = useState(facts);
  const offered = [...new Set([...listed, ...facts])];
  const toggleFact = (path: string): void => {
    setListed(offered);
    choose({ hidden, facts: toggled(facts, path) });
  };
  return (
    <fieldset class="column-picker" aria-label="Columns">
      <div>
        {STANDARD_COLUMNS.map(({ key, title }) => (
          <label key={key} class="checkbox">
            <input
              type="checkbox"
              checked={!hidden.includes(key)}
              onChange={() => choose({ facts, hidden: toggled(hidden, key) })}
            />{' '}
            {title}
          </label>
        ))}
        {offered.map((path) => (
          <label key={path} class="checkbox">
            <input type="checkbox" checked={facts.includes(path)} onChange={() => toggleFact(path)} />{' '}
            <code>{path}</code>
          </label>
        ))}
      </div>
      <AddFact {...props} />
    </fieldset>
  );
}

/** Facts with names that `facts.paths` cannot list. */
const OPEN_ENDED = /^((label|local|package)\.[^\s,*?]+|cve\.[A-Z][\w:-]+)$/;

function problemWith(name: string, paths: readonly string[]): string | undefined {
  if (name === '' || name.endsWith('.')) return 'Enter the full name of a fact, such as package.openssl.';
  if (paths.length === 0 || paths.includes(name) || OPEN_ENDED.test(name)) return undefined;
  return `Unknown fact "${name}". Did you mean ${nearestFirst(paths, name)[0]}?`;
}

function AddFact({ choice: { facts, hidden }, choose, paths }: Props) {
  const [{ typed, problem }, setState] = useState<{ readonly typed: string; readonly problem?: string | undefined }>({
    typed: '',
  });
  const add = (name: string): void => {
    const standard = standardColumnFor(name) ?? STANDARD_COLUMNS.find(({ key, path }) => path && key === name);
    const found = standard ? undefined : problemWith(name, paths);
    setState({ typed: found ? name : '', problem: found });
    if (standard) choose({ facts, hidden: hidden.filter((key) => key !== standard.key) });
    else if (!found) choose({ facts: [...new Set([...facts, name])], hidden });
  };
  const submit = (event: Event): void => {
    event.preventDefault();
    add(typed.trim());
  };
  return (
    <form onSubmit={submit}>
      <Combobox
        label="Add a fact"
        placeholder="Any fact, such as kernel.release"
        value={typed}
        suggest={(text) => completePath(text, paths)}
        onInput={(text) => setState({ typed: text })}
        onAccept={(text) => (text.endsWith('.') ? setState({ typed: text }) : add(text))}
        errorId={problem && 'column-error'}
      />
      <button type="submit">Add</button>
      <button type="button" class="plain" onClick={() => choose(DEFAULT_CHOICE)}>
        Reset
      </button>
      {problem && (
        <p id="column-error" class="field-error" role="alert">
          {problem}
        </p>
      )}
    </form>
  );
}
