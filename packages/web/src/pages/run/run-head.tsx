import type { RunEventOf } from '@rolecall/protocol';
import { printable } from '@rolecall/protocol/printable';
import type { RunView } from '@rolecall/protocol/run-view';
import type { ComponentChildren } from 'preact';
import { Ago } from '../../parts/ago.tsx';
import { ErrorBox } from '../../parts/error-box.tsx';
import { StatusLabel } from '../../parts/status-label.tsx';
import { durationOf } from '../../parts/time.ts';
import { Cancel } from './cancel.tsx';
import { resumeCommandOf } from './intent-text.ts';
import { countOf } from './status.ts';

/** Run header: its state, progress, operator and timing. */
export function RunHead({
  view,
  now,
  isFormer,
}: {
  readonly view: RunView;
  readonly now: number;
  readonly isFormer: boolean;
}) {
  const { created, startedAt = now, finished, instances, cancelledBy } = view;
  if (created === undefined) return null;
  const isPlan = created.mode === 'plan';
  const completed = [...instances.values()].filter(({ doing, planned }) =>
    isPlan ? planned !== undefined : doing === 'ended',
  );
  const hasFailed = finished !== undefined && ['failed', 'unreachable', 'cancelled'].includes(finished.outcome);
  const resume = hasFailed && finished.fault?.code !== 'moved' ? resumeCommandOf(created) : undefined;
  return (
    <>
      <dl class="run-facts">
        <Fact name="State">
          <StatusLabel word={stateOf(view)} />
        </Fact>
        <Fact name={isPlan ? 'Planned' : 'Ended'}>
          <progress max={Math.max(1, instances.size)} value={completed.length} aria-label="Progress" />{' '}
          {completed.length} of {countOf(instances.size, 'instance')}
        </Fact>
        <Fact name="Started">
          <Ago at={startedAt} /> by {created.operator}
          {created.approvedBy !== undefined && `, approved by ${created.approvedBy}`}
        </Fact>
        <Fact name={finished === undefined ? 'Elapsed' : 'Took'}>{durationOf(Math.max(0, now - startedAt))}</Fact>
        <Scope created={created} />
        {cancelledBy.length > 0 && <Fact name="Cancelled">by {cancelledBy.join(', then by ')}</Fact>}
        {!isFormer && finished === undefined && !isPlan && <Cancel run={created.run} times={cancelledBy.length} />}
      </dl>
      {finished?.fault && <ErrorBox fault={finished.fault} />}
      {resume && (
        <p>
          Fix the cause, then run: <code>{resume}</code>
        </p>
      )}
      <Findings view={view} />
    </>
  );
}

function Fact({ name, children }: { readonly name: string; readonly children: ComponentChildren }) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </div>
  );
}

/** Returns the run's state label. A plan with differences reads "would change". */
function stateOf({ created, finished, cancelledBy }: RunView): string {
  if (finished === undefined) return cancelledBy.length > 0 ? 'being cancelled' : 'running';
  return created?.mode === 'plan' && finished.outcome === 'changed' ? 'would change' : finished.outcome;
}

/** Shows the run's site and scope, and links to its plan and to the run that it resumes. */
function Scope({ created }: { readonly created: RunEventOf<'created'> }) {
  const { limit, tags, skipTags, parameters, plan, resumes, site, git } = created;
  const given = Object.entries(parameters ?? {}).map(([name, value]) => printable(`${name}=${value}`));
  return (
    <>
      <Fact name="Site">
        <a href={`/sites/${site}`}>{site}</a>
      </Fact>
      {git && (
        <Fact name="Commit">
          {git.commit.slice(0, 12)} by {printable(git.author)}
          {git.dirty && ', with uncommitted changes'}
        </Fact>
      )}
      {limit !== null && <Fact name="Limited to">{limit}</Fact>}
      {tags !== undefined && <Fact name="Only">{tags.join(', ')}</Fact>}
      {skipTags !== undefined && <Fact name="Skipped">{skipTags.join(', ')}</Fact>}
      {given.length > 0 && <Fact name="Parameters">{given.join(' ')}</Fact>}
      {plan !== null && (
        <Fact name="Plan">
          <a href={`/runs/${plan}`}>{plan}</a>
        </Fact>
      )}
      {resumes !== null && (
        <Fact name="Resumes">
          <a href={`/runs/${resumes}`}>{resumes}</a>
        </Fact>
      )}
    </>
  );
}

/** Lists preflight findings and plan notes. */
function Findings({ view: { preflight, notes } }: { readonly view: RunView }) {
  if (preflight.length + notes.length === 0) return null;
  const errors = preflight.filter(({ severity }) => severity === 'error').length;
  return (
    <details open={errors > 0}>
      <summary>{[countOf(preflight.length, 'finding'), countOf(notes.length, 'note')].join(' and ')}</summary>
      <ul>
        {preflight.map(({ severity, host, use, what, measured, wanted, todo }, i) => (
          <li key={i}>
            <span class={severity === 'error' ? 'is-failed' : 'is-changed'}>{severity}</span>{' '}
            {[host, use].filter((part) => part !== null).join(' ')} {what}: {measured}, expected {wanted}. {todo}
          </li>
        ))}
        {notes.map(({ about, note }, i) => (
          <li key={`note ${i}`}>{printable(`${about}: ${note}`)}</li>
        ))}
      </ul>
    </details>
  );
}
