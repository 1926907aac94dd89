import type { HostName, Json } from '@rolecall/protocol';
import { useMemo, useState } from 'preact/hooks';
import { useApiQuery } from '../../link/use.ts';
import { Ago } from '../../parts/ago.tsx';
import { Card } from '../../parts/card.tsx';
import { Known } from '../../parts/known.tsx';
import { useSearchParam } from '../../shell/search-param.ts';
import { FactHistory } from './fact-history.tsx';
import { type FactNode, factTree, matching } from './fact-tree.ts';

/** Maximum number of search results. */
const MAX_RESULTS = 300;

/** Shows a host's facts and packages as a searchable tree. */
export function FactsPart({ host }: { readonly host: HostName }) {
  const facts = useApiQuery('facts.get', { host }, 30_000);
  const packages = useApiQuery('packages.get', { host }, 60_000).data?.packages ?? undefined;
  const [search, setSearch] = useSearchParam('search');
  const [fact, setFact] = useSearchParam('fact');
  const tree = useMemo(
    () =>
      factTree({
        ...(facts.data?.facts as { readonly [group: string]: Json } | undefined),
        ...(packages === undefined ? {} : { package: packages }),
      }).toSorted((a, b) => (a.name < b.name ? -1 : 1)),
    [facts.data, packages],
  );
  const found = useMemo(() => matching(tree, search, MAX_RESULTS), [tree, search]);
  return (
    <Card title="Facts">
      <div class="fields">
        <input
          type="search"
          aria-label="Search facts"
          placeholder="Search names and values"
          value={search}
          onInput={({ currentTarget }) => setSearch(currentTarget.value)}
        />
        {facts.data && (
          <span class="quiet">
            reported <Ago at={facts.data.at} />
          </span>
        )}
      </div>
      {fact !== '' && <FactHistory host={host} path={fact} close={() => setFact('')} />}
      <Known answer={facts}>
        {() => (
          <>
            <ul class="facts">
              {(search === '' ? tree : found.tree).map((node) => (
                <Node key={node.key} node={node} isFound={search !== ''} />
              ))}
            </ul>
            {search !== '' && found.tree.length === 0 && <p>No matching facts.</p>}
            {search !== '' && found.isCut && <p class="quiet">Too many matches to show. Refine your search.</p>}
          </>
        )}
      </Known>
    </Card>
  );
}

interface NodeProps {
  readonly node: FactNode;
  /** Forces the node open to show search results. */
  readonly isFound: boolean;
}

/** Renders a tree node. Collapsed children are not mounted. */
function Node({ node, isFound }: NodeProps) {
  const [isOpen, setOpen] = useState(false);
  const { name, text, below } = node;
  if (below.length === 0)
    return (
      <li>
        <span class="fact">{name}</span> <Value text={text} /> <HistoryLink path={node.path} />
      </li>
    );
  return (
    <li>
      <details open={isFound || isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
        <summary>
          <span class="fact">{name}</span> <span class="quiet in-short">{text}</span>
        </summary>
        {(isFound || isOpen) && (
          <ul>
            {below.map((child) => (
              <Node key={child.key} node={child} isFound={isFound} />
            ))}
          </ul>
        )}
      </details>
    </li>
  );
}

/** Number of characters shown of a long value, such as CPU flags. */
const PREVIEW_LENGTH = 160;

const Value = ({ text }: { readonly text: string }) =>
  text.length <= PREVIEW_LENGTH ? (
    <span>{text}</span>
  ) : (
    <details class="long">
      <summary>{text.slice(0, PREVIEW_LENGTH)}…</summary>
      {text}
    </details>
  );

/** Links to the history of a fact. Usage metrics have none. */
function HistoryLink({ path }: { readonly path: string }) {
  if (path.startsWith('usage.')) return null;
  const url = new URL(location.href);
  url.searchParams.set('fact', path);
  return (
    <a class="history" href={`${url.pathname}${url.search}`} aria-label={`History of ${path}`}>
      history
    </a>
  );
}
