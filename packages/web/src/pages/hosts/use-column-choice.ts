import { useEffect } from 'preact/hooks';
import { useLocation } from 'preact-iso/router';
import { useSearchParam } from '../../shell/search-param.ts';
import { pathsIn } from './search.ts';

/** The facts that are added as columns, and the keys of the standard columns that are hidden. */
export interface ColumnChoice {
  readonly facts: readonly string[];
  readonly hidden: readonly string[];
}

export const DEFAULT_CHOICE: ColumnChoice = { facts: [], hidden: ['seen', 'certificate'] };

const DEFAULT_HIDE = DEFAULT_CHOICE.hidden.join();
const STORAGE_KEY = 'rolecall.hostColumns';

/** Returns the columns in the URL, or else those last chosen in this browser. Opening a link does not change the latter. */
export function useColumnChoice(): readonly [ColumnChoice, (choice: ColumnChoice) => void] {
  const { url } = useLocation();
  const [[, setSelect], [, setHide]] = [useSearchParam('select'), useSearchParam('hide', DEFAULT_HIDE)];
  const { searchParams } = new URL(url, location.origin);
  const isInUrl = searchParams.has('select') || searchParams.has('hide');
  const source = isInUrl
    ? searchParams
    : new URLSearchParams(withStorage((storage) => storage.getItem(STORAGE_KEY)) ?? '');
  const current = { select: source.get('select') ?? '', hide: source.get('hide') ?? DEFAULT_HIDE };
  const putInUrl = ({ select, hide }: typeof current): void => {
    setSelect(select);
    setHide(hide);
  };
  // A copied address must show the same columns to its recipient. The page stays mounted while the next one loads.
  useEffect(() => {
    if (!isInUrl && source.size > 0 && location.pathname === '/hosts') putInUrl(current);
  }, [url]);
  const choose = ({ facts, hidden }: ColumnChoice): void => {
    const next = { select: facts.join(), hide: hidden.join() };
    withStorage((storage) => storage.setItem(STORAGE_KEY, `${new URLSearchParams(next)}`));
    putInUrl(next);
  };
  return [{ facts: pathsIn(current.select), hidden: pathsIn(current.hide) }, choose];
}

/** A browser may block storage. The choice is then only in the URL. */
function withStorage<T>(action: (storage: Storage) => T): T | undefined {
  try {
    return action(localStorage);
  } catch {
    return undefined;
  }
}
