import type { RunEventOf } from '@rolecall/protocol';
import { printable } from '@rolecall/protocol/printable';
import type { RunView } from '@rolecall/protocol/run-view';
import { shellLine } from '@rolecall/protocol/shell-quote';
import type { ComponentChildren } from 'preact';
import { Ago } from '../../parts/ago.tsx';
import { StatusLabel } from '../../parts/status-label.tsx';
import { durationOf } from '../../parts/time.ts';
import { commitText } from '../sites/versions-part.tsx';
import { Controls } from './controls.tsx';
import type { Waits } from './status.ts';
import { countOf } from './status.ts';

interface Props {
  readonly view: RunView;
  readonly now: number;
  readonly isFormer: boolean;
  readonly waits: Waits;
}

/** Run header: its state, progress, operator and timing. */
export function RunHead({ view, now, isFormer, waits }: Props) {
  const { created, startedAt = now, finished, instances, cancelledBy } = view;
  if (created === undefined) return null;
  const isPlan = created.mode === 'plan';
  const completed = [...instances.values()].filter(({ doing, planned }) =>
    isPlan ? planned !== undefined : doing === 'ended',
  );
  return (
    <>
      <dl class="run-facts">
        <Fact name="State">
          <StatusLabel word={stateOf(view)} />
        </Fact>
        {instances.size > 0 && (
          <Fact name={isPlan ? 'Planned' : 'Ended'}>
            <progress max={Math.max(1, instances.size)} value={completed.length} aria-label="Progress" />{' '}
            {completed.length} of {countOf(instances.size, 'instance')}
          </Fact>
        )}
        <Fact name="Started">
          <Ago at={startedAt} /> by {created.operator}
          {created.approvedBy !== undefined && `, approved by ${created.approvedBy}`}
        </Fact>
        <Fact name={finished === undefined ? 'Elapsed' : 'Took'}>{durationOf(Math.max(0, now - startedAt))}</Fact>
        <Scope created={created} />
        {cancelledBy.length > 0 && <Fact name="Cancelled">by {cancelledBy.join(', then by ')}</Fact>}
      </dl>
      {!isFormer && !finished && !isPlan && (
        <div class="actions controls">
          <Controls run={created.run} view={view} waits={waits} />
        </div>
      )}
      {isPlan && created.intent.is !== 'check' && (
        <p>
          <a href={`/plans/${created.run}`}>Review this plan</a>
        </p>
      )}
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
function stateOf({ created, finished, cancelledBy, pausedBy }: RunView): string {
  if (finished === undefined) return cancelledBy.length > 0 ? 'being cancelled' : pausedBy ? 'paused' : 'running';
  return created?.mode === 'plan' && finished.outcome === 'changed' ? 'would change' : finished.outcome;
}

/** Shows the run's site and scope, and links to its plan and to the run that it resumes. */
export function Scope({ created }: { readonly created: RunEventOf<'created'> }) {
  const { limit, tags, skipTags, parameters, plan, resumes, site, git, intent, overrideWindow, allowDowntime, skips } =
    created;
  const given = [parameters ?? {}, intent.is === 'recipe' ? intent.given : {}]
    .flatMap((values) => Object.entries(values))
    .map(([name, value]) => printable(`${name}=${value}`));
  return (
    <>
      {intent.is !== 'ansible' && (
        <Fact name="Site">
          <a href={`/sites/${site}`}>{site}</a>
        </Fact>
      )}
      {git && (
        <Fact name="Commit">
          <code title={`by ${printable(git.author)}`}>{commitText(git)}</code>
        </Fact>
      )}
      {limit !== null && <Fact name="Limited to">{limit}</Fact>}
      {tags !== undefined && <Fact name="Only">{tags.join(', ')}</Fact>}
      {skipTags !== undefined && <Fact name="Skipped">{skipTags.join(', ')}</Fact>}
      {given.length > 0 && <Fact name="Parameters">{shellLine(given)}</Fact>}
      {overrideWindow && <Fact name="Ignores windows">{printable(overrideWindow)}</Fact>}
      {allowDowntime && <Fact name="Downtime">allowed</Fact>}
      {skips && <Fact name="Skipped checks">{skips.join(', ')}</Fact>}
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
