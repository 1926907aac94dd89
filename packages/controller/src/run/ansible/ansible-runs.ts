import type { HostName, Input, RunId } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Caller } from '../../contract/handler.ts';
import { recordAuditEntry } from '../../store/access/audit.ts';
import { commit } from '../../store/core/commit.ts';
import { createRun } from '../../store/runs/runs.ts';
import { newRunId } from '../state/run-id.ts';
import type { RunLog } from '../state/run-log.ts';
import { createdEvent } from './events.ts';
import { OpenRun, runEnded } from './open-run.ts';
import type { AnsibleDeps } from './refusals.ts';

const MAX_RUNS_PER_OPERATOR = 64;

interface Launcher {
  launch(task: { readonly run: RunId; readonly work: (log: RunLog) => Promise<void> }): Promise<RunId>;
}

/** Tracks the runs of operators' own Ansible. The CLI drives them, and the controller decides which hosts they may use. */
export class AnsibleRuns {
  readonly #deps: AnsibleDeps;
  readonly #runs: Launcher;
  readonly #open = new Map<RunId, OpenRun>();

  constructor(deps: AnsibleDeps, runs: Launcher) {
    this.#deps = deps;
    this.#runs = runs;
  }

  async start(input: Input<'ansible.start'>, { operator }: Caller): Promise<RunId> {
    const { database, reconnected } = this.#deps.services;
    await reconnected;
    if ([...this.#open.values()].filter((open) => open.operator === operator).length >= MAX_RUNS_PER_OPERATOR)
      throw new ControllerError(
        'too_large',
        `${operator} already has ${MAX_RUNS_PER_OPERATOR} Ansible runs in progress`,
      );
    const run = newRunId();
    const audit = (verb: string, what: string) => recordAuditEntry({ operator, verb, subject: `${what} (run ${run})` });
    await commit(
      database,
      createRun(createdEvent(run, operator, input)),
      audit('ansible.start', input.title),
      ...(input.overrideWindow === undefined ? [] : [audit('window.override', input.overrideWindow)]),
    );
    return this.#runs.launch({ run, work: (log) => this.#track(run, new OpenRun(this.#deps, log, operator)) });
  }

  /** Call this before every contact with a host. @throws ControllerError unless the caller's run may change it now */
  async admit(run: RunId, host: HostName, caller: Caller): Promise<void> {
    await this.find(run, caller).admit(host, caller);
  }

  /** Returns the caller's own open run. @throws ControllerError `run_ended`, `not_allowed` */
  find(run: RunId, { operator }: Caller): OpenRun {
    const open = this.#open.get(run);
    if (open === undefined) throw runEnded(run);
    if (open.operator !== operator) throw new ControllerError('not_allowed', `run ${run} belongs to another operator`);
    return open;
  }

  async #track(run: RunId, open: OpenRun): Promise<void> {
    this.#open.set(run, open);
    try {
      await open.watch();
    } finally {
      this.#open.delete(run);
    }
  }
}
