import {
  type AssignmentId,
  type EffectChecks,
  type HostName,
  type InstanceId,
  REVISION_OF_SIDE_EFFECTS,
  type RolloutSettings,
  type UseName,
} from '@rolecall/protocol';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { isHostProgram } from '@rolecall/protocol/host-programs';
import { appliesResources, partsOfAssignment, partsOfInstance } from '@rolecall/protocol/id-parts';
import { REVISION_OF_FILTER_GUARD } from '@rolecall/protocol/limits';
import { isPackageKind, transactionsOf } from '@rolecall/protocol/package-transaction';
import type { Services } from '../../contract/services.ts';
import type { Prepared } from '../../plan/index.ts';
import type { Carried } from '../../plan/prepared.ts';
import { whyBehindMigration } from '../rollout/reversibility.ts';
import { settingsOf } from '../rollout/settings.ts';
import type { InstanceState } from '../state/instance-state.ts';
import type { RunLog } from '../state/run-log.ts';
import { warningOn } from './side-effects.ts';

interface EffectRulesDeps {
  readonly services: Services;
  readonly log: RunLog;
  readonly prepared: Pick<Prepared, 'site' | 'instances'>;
}

const OLDER_AGENT = diagnostic(
  'agent_too_old',
  'was not checked for side effects, and a failed restart is not undone. Both need a current agent',
);

const allowedStops = ({ mayStop = [], skipChecks = [] }: RolloutSettings): string[] => [
  ...mayStop,
  ...(skipChecks.includes('units') ? ['*.service', 'container/*'] : []),
  ...(skipChecks.includes('listeners') ? ['tcp/*', 'udp/*'] : []),
];

const hasUpgraded = ({ wrote, planned }: InstanceState): boolean =>
  wrote &&
  (planned?.changes ?? []).some(
    (change) =>
      (change.kind === 'artifact' && change.action === 'update' && !isHostProgram(change)) ||
      (isPackageKind(change.kind) &&
        transactionsOf(change).some(({ steps }) => steps.some(({ action }) => action !== 'install'))),
  );

/** Any command may be a migration. */
const hasRunCommand = ({ wrote, planned }: InstanceState): boolean =>
  wrote &&
  (planned?.changes ?? []).some(
    (change) => change.kind === 'command' && change.action === 'run' && !isHostProgram(change),
  );

/** Decides which stops an assignment may cause, and whether a failed restart may be undone. */
export class EffectRules {
  readonly #deps: EffectRulesDeps;
  readonly #migrations = new Map<UseName, Promise<string | undefined>>();
  /** A patch has no site of its own. It follows the sites that are applied on each host. */
  readonly #carried: ReadonlyMap<InstanceId, readonly Carried[]>;

  constructor(deps: EffectRulesDeps) {
    this.#deps = deps;
    this.#carried = new Map(
      deps.prepared.instances.flatMap(({ instance, carries }) => (carries ? [[instance, carries]] : [])),
    );
  }

  /** Drains and jobs exist to stop things, so they get no checks. */
  async checksFor(assignment: AssignmentId): Promise<EffectChecks | undefined> {
    const { services, log } = this.#deps;
    const { instance, stage } = partsOfAssignment(assignment);
    const node = log.state.instances.get(instance);
    if (node === undefined || !appliesResources(stage)) return undefined;
    if ((services.hub.revisionOf(node.host) ?? Infinity) < REVISION_OF_SIDE_EFFECTS) {
      if (node.planned?.outcome !== 'ok' && stage !== 'prepare') await log.append(warningOn(node, OLDER_AGENT));
      return undefined;
    }
    const mayStop = [...new Set(this.#settingsFor(node).flatMap(allowedStops))];
    const noUndo = stage === 'converge' ? await this.#whyNoUndo(node) : undefined;
    return { mayStop, ...(noUndo && { noUndo }) };
  }

  /** Whether the site or the run allows firewall rules that cut the agent off. Older agents always keep them. */
  mayDisconnect(host: HostName, assignment: AssignmentId): boolean {
    const { services, log } = this.#deps;
    const node = log.state.instances.get(partsOfAssignment(assignment).instance);
    if (node === undefined || (services.hub.revisionOf(host) ?? 0) < REVISION_OF_FILTER_GUARD) return false;
    return this.#settingsFor(node).some(({ skipChecks }) => skipChecks?.includes('connection'));
  }

  #settingsFor({ instance, use }: InstanceState): readonly RolloutSettings[] {
    const options = this.#deps.log.state.created?.rollout;
    const carried = this.#carried.get(instance);
    if (carried === undefined) return [settingsOf(this.#deps.prepared.site, use, options)];
    return [options ?? {}, ...carried.map(({ of, one }) => settingsOf(of.site, partsOfInstance(one.instance).use))];
  }

  /** The agent sees only the instance's own changes. */
  async #whyNoUndo({ use, host, step }: InstanceState): Promise<string | undefined> {
    const { services, log } = this.#deps;
    if (step !== undefined) return 'it is a step of a recipe';
    const onHost = log.state.instances.onHost(host);
    const upgraded = onHost.find(hasUpgraded);
    if (upgraded !== undefined) return `${upgraded.instance} upgraded software in this run`;
    const earlier = onHost.find((other) => other.use !== use && hasRunCommand(other));
    if (earlier !== undefined) return `${earlier.instance} ran a command in this run`;
    const migration = this.#migrations.get(use) ?? whyBehindMigration(services.database, log.state, use);
    this.#migrations.set(use, migration);
    return migration;
  }
}
