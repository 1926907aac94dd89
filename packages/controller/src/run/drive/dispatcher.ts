import type { AssignmentId, HostName, InstanceId, Sha256, Stage } from '@rolecall/protocol';
import type { ExclusiveRules } from '@rolecall/protocol/exclusive-rules';
import { partsOfAssignment } from '@rolecall/protocol/id-parts';
import type { PackageRules } from '@rolecall/protocol/package-rules';
import type { Services } from '../../contract/services.ts';
import { sealPlannedSecrets } from '../../plan/catalog-secrets.ts';
import { exclusiveRulesFor } from '../../plan/exclusive-rules.ts';
import { DeclaredPackages, mapWithConcurrency, type Prepared, packageRulesFor } from '../../plan/index.ts';
import { isOfDrill } from '../../plan/recipe/drill.ts';
import { VALID_MS } from '../schedule/offline-timeouts.ts';
import { isWorking } from '../state/instance-status.ts';
import type { RunLog } from '../state/run-log.ts';
import { stageOf } from '../state/state.ts';

/** Work for a host: a catalog, and the secrets whose values are sent with it. */
export interface Work {
  readonly catalog: Sha256;
  readonly secrets: readonly string[];
}

interface DispatcherDeps {
  readonly services: Services;
  readonly log: RunLog;
  readonly prepared: Pick<Prepared, 'unselectedPackages'>;
  workOf(instance: InstanceId, stage: Stage): Promise<Work | null>;
  failingAlone(instance: InstanceId, work: () => Promise<void>): Promise<void>;
}

/** Sends a run's assignments and cancellations to hosts, and resends assignments to hosts that reconnect. */
export class Dispatcher {
  readonly #deps: DispatcherDeps;
  /** Cancellations already sent. They are repeated only after a host reconnects. */
  readonly #sentCancels = new Set<string>();
  #packages: DeclaredPackages | undefined;

  constructor(deps: DispatcherDeps) {
    this.#deps = deps;
  }

  async send(host: HostName, assignment: AssignmentId, work: Work): Promise<void> {
    const { services, log } = this.#deps;
    await services.blobs.grantTogether(host, work.catalog);
    const packages = await this.#packageRules(host, assignment);
    const exclusive = this.#exclusiveRules(host, assignment);
    await services.hub.preload?.(host, work.catalog);
    services.hub.send(host, {
      type: 'apply',
      assignment,
      catalog: work.catalog,
      sealed: [...(await sealPlannedSecrets(services, host, work))],
      term: log.state.created?.term ?? 0,
      notAfter: Date.now() + VALID_MS,
      ...(packages && { packages }),
      ...(exclusive && { exclusive }),
    });
  }

  #exclusiveRules(host: HostName, assignment: AssignmentId): ExclusiveRules | undefined {
    const { instances, created } = this.#deps.log.state;
    const { instance } = partsOfAssignment(assignment);
    // Deferred instances are planned during the apply, after an automatic run has checked its plan for removals.
    const isAutomatic = created?.repeats !== undefined || created?.operator === 'schedule';
    const planned = isAutomatic ? [] : (instances.get(instance)?.planned?.changes ?? []);
    return exclusiveRulesFor(instance, instances.onHost(host), planned);
  }

  /** A plan does not show what drains and jobs install, so they get no rules. */
  async #packageRules(host: HostName, assignment: AssignmentId): Promise<PackageRules | undefined> {
    const { services, log, prepared } = this.#deps;
    const { instances, created } = log.state;
    const { instance, stage } = partsOfAssignment(assignment);
    const node = instances.get(instance);
    if (node === undefined || created === null || (stage !== 'converge' && stage !== 'stage')) return undefined;
    this.#packages ??= new DeclaredPackages(services, created.site, prepared.unselectedPackages);
    const rules = await packageRulesFor(node, instances.onHost(host), this.#packages);
    // What a drill removes was not installed yet when it was planned.
    if (node.step?.does === 'remove' && isOfDrill(created.site)) return { declared: rules.declared };
    return created.strict || created.approvedBy !== undefined ? { ...rules, exact: true } : rules;
  }

  /** Resends the open assignments of the selected hosts, among `nodes`. Agents deduplicate them by id. */
  async sendAgain(
    selects: (host: HostName) => boolean,
    nodes = this.#deps.log.state.instances.values(),
  ): Promise<void> {
    const { services, log } = this.#deps;
    this.#sentCancels.clear();
    // Without a controller, a host may reconnect days after the run was abandoned, and must not start its work then.
    const isWithdrawn = services.standalone !== undefined && log.state.cancelling > 0;
    const open = nodes.filter(({ assignment, host }) => assignment && selects(host));
    await mapWithConcurrency(open, async ({ instance, assignment, host }) => {
      if (assignment === null) return;
      if (isWithdrawn && stageOf(assignment) !== 'undrain')
        return void services.hub.send(host, { type: 'cancel', assignment });
      await this.#deps.failingAlone(instance, async () => {
        const work = await this.#deps.workOf(instance, stageOf(assignment));
        if (work !== null) await this.send(host, assignment, work);
      });
    });
  }

  /**
   * The first cancellation stops jobs from starting further commands. The second (`kill`) terminates them and cancels
   * all other work. A drain can take hours, so it is terminated too if the role can undrain.
   */
  cancel(kill: boolean): void {
    const { log, services } = this.#deps;
    for (const node of log.state.instances.values()) {
      const { assignment, host, job } = node;
      // Never cancel an undrain, or the member would stay out of service.
      if (!isWorking(node) || assignment === null || node.phase === 'undraining') continue;
      const key = `${assignment} ${kill}`;
      // A recipe's `finally` steps also survive the first cancellation.
      if (((job === null || node.step?.always === true) && !kill) || this.#sentCancels.has(key)) continue;
      const terminates = kill && (job !== null || (node.phase === 'draining' && node.parts.includes('undrain')));
      const message = { type: 'cancel' as const, assignment, ...(terminates ? { kill } : {}) };
      if (services.hub.send(host, message)) this.#sentCancels.add(key);
    }
  }
}
