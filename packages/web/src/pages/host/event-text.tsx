import { printable } from '@rolecall/protocol/printable';
import { shellLine } from '@rolecall/protocol/shell-quote';
import { usePerson } from '../../link/person.ts';
import { ChangeBox } from '../../parts/change/change-box.tsx';
import { ErrorBox } from '../../parts/error-box.tsx';
import { StatusLabel } from '../../parts/status-label.tsx';
import { durationOf } from '../../parts/time.ts';
import type { EventOf, OtherEvent, TimelineRunEntry } from './by-run.ts';
import { ChangedFact } from './fact-history.tsx';

/** Number of changed facts to show before collapsing the rest. */
const VISIBLE_FACTS = 4;

const CONNECTION_EVENTS = {
  linked: ['linked', 'Connected'],
  lost: ['away', 'Disconnected'],
  restarted: ['changed', 'Connected after a reboot'],
} as const;

/** Renders a timeline event, on one line if possible. */
export function EventText({ event }: { readonly event: OtherEvent | TimelineRunEntry }) {
  switch (event.is) {
    case 'run':
      return <Changes changes={event.changes} />;
    case 'facts':
      return <Facts event={event} />;
    case 'link': {
      const [word, text] = CONNECTION_EVENTS[event.became];
      return <StatusLabel word={word}>{text}</StatusLabel>;
    }
    case 'command':
      return <Command event={event} />;
  }
}

function Changes({ changes }: Pick<TimelineRunEntry, 'changes'>) {
  const [first] = changes;
  if (first === undefined) return null;
  const { run, site, operator } = first;
  return (
    <>
      <p>
        {operator} applied <a href={`/sites/${encodeURIComponent(site)}`}>{site}</a>{' '}
        <span class="quiet">
          in{' '}
          <a data-row href={`/runs/${run}`}>
            {run}
          </a>
        </span>
      </p>
      {changes.map(({ change, outcome, durationMs, fault, corrects, of }, at) => (
        <ChangeBox
          key={at}
          change={change}
          outcome={outcome}
          durationMs={durationMs}
          fault={fault}
          beside={corrects && <span class="quiet"> drift corrected</span>}
        >
          <p class="quiet">{corrects ? `Drift corrected by ${of}.` : `Part of ${of}.`}</p>
        </ChangeBox>
      ))}
    </>
  );
}

function Facts({ event: { changes, more } }: { readonly event: EventOf<'facts'> }) {
  const lines = changes.map((change, at) => (
    <p key={at}>
      <ChangedFact change={change} />
    </p>
  ));
  const folded = changes.length - VISIBLE_FACTS + more;
  if (folded <= 1 && more === 0) return <>{lines}</>;
  return (
    <>
      {lines.slice(0, VISIBLE_FACTS)}
      <details>
        <summary>{folded} more facts changed</summary>
        {lines.slice(VISIBLE_FACTS)}
        {more > 0 && <p class="quiet">{more} more not shown. See each fact's history.</p>}
      </details>
    </>
  );
}

function Command({ event }: { readonly event: EventOf<'command'> }) {
  const { access } = usePerson();
  const { operator, argv, shell, at, ended, exitCode, signal, fault } = event;
  const took = ended === null ? '' : ` after ${ended - at < 1_000 ? `${ended - at} ms` : durationOf(ended - at)}`;
  return (
    <>
      <p>
        {operator} {shell !== null && argv.length === 0 ? 'opened a terminal' : 'ran '}
        {argv.length > 0 && <code>{printable(shellLine(argv))}</code>}{' '}
        {shell !== null && access !== 'view' && (
          <a href={`/terminal?shell=${shell}`} target="_self">
            Recording
          </a>
        )}{' '}
        {ended === null ? (
          <StatusLabel word="running" />
        ) : exitCode === 0 ? (
          <StatusLabel word="ok">{`succeeded${took}`}</StatusLabel>
        ) : (
          <StatusLabel word="failed">{`${describeExit(exitCode, signal)}${took}`}</StatusLabel>
        )}
      </p>
      {fault && <ErrorBox fault={fault} />}
    </>
  );
}

const describeExit = (exitCode: number | null, signal: string | null): string =>
  exitCode !== null ? `exited with status ${exitCode}` : signal !== null ? `was killed by ${signal}` : 'did not run';
