import type { RunId } from '@rolecall/protocol';
import type { AllHandlers, Parts } from '../api/parts.ts';
import type { Integrations } from '../contract/integrations.ts';
import type { PlanDeps } from '../plan/deps.ts';
import type { WatchDeps } from '../run/drift/watch.ts';
import type { Outbox } from '../run/notify/outbox.ts';
import type { RunState } from '../run/state/state.ts';

/** The dependencies of background work. */
export interface WorkflowDeps
  extends Pick<
      Parts,
      | 'data'
      | 'database'
      | 'hub'
      | 'blobs'
      | 'secrets'
      | 'externalSecrets'
      | 'operators'
      | 'log'
      | 'reconnected'
      | 'seams'
    >,
    Pick<WatchDeps, 'siteOf' | 'notify'> {
  readonly methods: AllHandlers;
  /** Returns a run's state. That of an open run is kept in memory. */
  readonly stateOf: (run: RunId) => Promise<RunState>;
  readonly planning: PlanDeps;
  readonly outbox: Pick<Outbox, 'writesFor'>;
  readonly integrations: Integrations;
}
