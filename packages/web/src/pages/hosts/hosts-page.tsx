import type { LiveAnswer } from '@rolecall/protocol';
import { foldNames } from '@rolecall/protocol/fold-names';
import { cvesIn } from '@rolecall/protocol/query-warnings';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { useStream } from '../../link/use.ts';
import { download } from '../../parts/download.ts';
import { Page } from '../../parts/page.tsx';
import { useSearchParam } from '../../shell/search-param.ts';
import { type Column, columnsWith, sorted } from './columns.ts';
import { CveWarnings } from './cve-warnings.tsx';
import { asCsv, asJson } from './files.ts';
import { HARDWARE_PATHS } from './host-facts.ts';
import { ANSWER_WIDTH, HostTable } from './host-table.tsx';
import { emptyKnownHosts, foldHosts } from './known-hosts.ts';
import { LiveForm } from './live-form.tsx';
import { answerText, type HostResult, liveVerdictOf } from './live-question.ts';
import { useMapSelection } from './map-selection.tsx';
import { expressionOf } from './search.ts';
import { Toolbar } from './toolbar.tsx';
import { useColumnChoice } from './use-column-choice.ts';
import { useLiveQuestion } from './use-live-question.ts';

/** Live list of the hosts that match the search. */
export default function HostsPage() {
  const [where, setWhere] = useSearchParam('where');
  const [name, setName] = useSearchParam('name');
  const [choice, choose] = useColumnChoice();
  const [sort, setSort] = useSearchParam('sort', 'name');
  const [only, showOnly] = useState<HostResult | ''>('');
  const paths = choice.facts;
  const { state: known, fault } = useStream(
    'hosts.follow',
    JSON.stringify([where, paths]),
    emptyKnownHosts,
    () => ({
      select: [...HARDWARE_PATHS, ...paths],
      withMentioned: true as const,
      withUnknown: true as const,
      ...(where === '' ? {} : { where }),
    }),
    foldHosts,
  );
  const selection = useMapSelection();
  const live = useLiveQuestion();
  const expression = expressionOf({ name, where });
  // Discard live results when the host selection changes.
  useEffect(() => {
    live.forget();
    showOnly('');
  }, [expression]);
  const answers = live.asking?.answers;
  const columns = useMemo(
    () => columnsWith([...known.mentioned, ...paths], choice.hidden),
    [JSON.stringify(choice), known.mentioned],
  );
  const named = useMemo(
    () =>
      [...known.hosts.values()].filter(
        (host) => host.name.includes(name.toLowerCase()) && (!selection || selection.names?.has(host.name)),
      ),
    [known, known.turn, name, selection && (selection.names ?? null)],
  );
  const hosts = useMemo(() => {
    const said = named.filter((host) => only === '' || hasVerdict(answers?.get(host.name), only));
    return sorted(said, columns, sort);
  }, [named, columns, sort, only, answers]);
  const unknown = useMemo(() => foldNames([...known.unknown]), [known, known.turn]);
  const exported = answers === undefined ? columns : [...columns, answerColumn(answers)];
  // A count or an export of the first rows would look like the whole list.
  const isComplete = known.isWhole && (!selection || selection.names !== undefined);
  return (
    <Page
      title="Hosts"
      beside={
        fault === undefined &&
        (isComplete ? (
          <HeaderActions count={hosts.length} save={(write) => write(hosts, exported)} />
        ) : (
          <span class="quiet">Loading…</span>
        ))
      }
    >
      <Toolbar
        search={{ name, where }}
        seek={(next) => {
          setWhere(next.where);
          setName(next.name);
        }}
        choice={choice}
        choose={choose}
        fault={fault}
      />
      {/* A live query would also reach hosts outside the selection. */}
      {selection?.notice ?? (
        <LiveForm
          {...live}
          where={expression}
          hosts={isComplete ? named.filter(({ revoked }) => !revoked).length : undefined}
          only={only}
          showOnly={showOnly}
        />
      )}
      {cvesIn(where, ...paths).map((id) => (
        <CveWarnings key={id} id={id} />
      ))}
      {known.unknown.size > 0 && (
        <p class="quiet">
          Cannot determine whether {unknown} {known.unknown.size === 1 ? 'matches' : 'match'}: a fact in the expression
          was not reported.
        </p>
      )}
      {fault === undefined && isComplete && hosts.length === 0 && <p>No hosts match.</p>}
      {hosts.length > 0 && <HostTable hosts={hosts} columns={columns} sort={sort} sortBy={setSort} answers={answers} />}
    </Page>
  );
}

const hasVerdict = (answer: LiveAnswer | undefined, said: HostResult): boolean =>
  answer !== undefined && liveVerdictOf(answer) === said;

const answerColumn = (answers: ReadonlyMap<string, LiveAnswer>): Column => ({
  ...{ key: 'answer', title: 'Result', width: ANSWER_WIDTH },
  valueOf: ({ name }) => {
    const answer = answers.get(name);
    return answer === undefined ? null : answerText(answer);
  },
});

type Write = (hosts: Parameters<typeof asCsv>[0], columns: readonly Column[]) => void;

/** Shows the host count and export buttons for the current list. */
const HeaderActions = ({ count, save }: { readonly count: number; readonly save: (write: Write) => void }) => (
  <>
    <output aria-live="polite">{count === 1 ? '1 host' : `${count.toLocaleString('en')} hosts`}</output>
    <span class="save">
      Save as{' '}
      <button
        type="button"
        class="plain"
        onClick={() => save((hosts, columns) => download('hosts.csv', 'text/csv', asCsv(hosts, columns)))}
      >
        CSV
      </button>{' '}
      <button
        type="button"
        class="plain"
        onClick={() => save((hosts, columns) => download('hosts.json', 'application/json', asJson(hosts, columns)))}
      >
        JSON
      </button>
    </span>
  </>
);
