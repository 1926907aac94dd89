import { foldNames } from '@rolecall/protocol/fold-names';
import { ErrorBox } from '../../parts/error-box.tsx';
import { useSearchParam } from '../../shell/search-param.ts';
import { type HostResult, KINDS, liveVerdictOf, withoutAnswer } from './live-question.ts';
import type { Asking, LiveQuestion } from './use-live-question.ts';

/** Timeout per host. */
const TIMEOUT_MS = 5_000;

interface Props extends LiveQuestion {
  /** Expression that selects the hosts to query. `hosts` is their count, or undefined while the list loads. */
  readonly where: string;
  readonly hosts: number | undefined;
  /** Shows only the hosts with this result. */
  readonly only: HostResult | '';
  readonly showOnly: (said: HostResult | '') => void;
}

/** Form for sending a live query to all listed hosts. It runs only on submit, never when a link is opened. */
export function LiveForm({ where, hosts, asking, ask, forget, only, showOnly }: Props) {
  const [kind, setKind] = useSearchParam('ask', 'port');
  const [about, setAbout] = useSearchParam('about');
  const { read, example } = KINDS[kind] ?? (KINDS.port as (typeof KINDS)[string]);
  const question = read(about.trim());
  const submit = (event: Event): void => {
    event.preventDefault();
    if (question !== undefined && hosts) ask({ where, timeoutMs: TIMEOUT_MS, ...question }, hosts);
  };
  return (
    <form class="fields live" aria-label="Live query" onSubmit={submit}>
      <label for="ask">Live query: which host</label>
      <select id="ask" value={kind} onChange={({ currentTarget }) => setKind(currentTarget.value)}>
        {Object.entries(KINDS).map(([key, { title }]) => (
          <option key={key} value={key}>
            {title}
          </option>
        ))}
      </select>
      <input
        aria-label="Port, name or path"
        placeholder={example}
        value={about}
        onInput={({ currentTarget }) => setAbout(currentTarget.value)}
      />
      <button type="submit" disabled={question === undefined || !hosts}>
        Query {hosts?.toLocaleString('en')} {hosts === 1 ? 'host' : 'hosts'}
      </button>
      {asking && (
        <button type="button" class="plain" onClick={forget}>
          {asking.isOver ? 'Clear results' : 'Stop'}
        </button>
      )}
      {asking && <Answers asking={asking} only={only} showOnly={showOnly} />}
    </form>
  );
}

const LABELS: Readonly<Record<HostResult, string>> = { yes: 'yes', no: 'no', nothing: 'no response' };

/** Shows the count for each result, and why some hosts did not respond. */
function Answers({ asking, only, showOnly }: { readonly asking: Asking } & Pick<Props, 'only' | 'showOnly'>) {
  const { asked, answers, isOver, fault } = asking;
  const counts = Map.groupBy(answers.values(), liveVerdictOf);
  return (
    <div class="answers">
      {fault && <ErrorBox fault={fault} />}
      <span aria-live="polite">{isOver ? `Queried ${answers.size} hosts:` : `${answers.size} of ${asked} …`}</span>
      {(Object.keys(LABELS) as HostResult[]).map((verdict) => (
        <button
          key={verdict}
          type="button"
          aria-pressed={only === verdict}
          title="Show only these"
          onClick={() => showOnly(only === verdict ? '' : verdict)}
        >
          {counts.get(verdict)?.length ?? 0} {LABELS[verdict]}
        </button>
      ))}
      {withoutAnswer(answers.values()).map(({ reason, hosts }) => (
        <p key={reason} class="is-away">
          No response from {foldNames(hosts)}: {reason}
        </p>
      ))}
    </div>
  );
}
