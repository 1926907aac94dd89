import type { LabHost } from '../../lab/lab.ts';
import type { Fleet } from '../harness/fleet.ts';

export const PROCEDURES = ['grow', 'shrink', 'replace', 'move', 'upgrade', 'setting', 'rollback', 'restore'] as const;
export type ProcedureName = (typeof PROCEDURES)[number];

export const FAULTS = [
  'kill',
  'stall',
  'power cut',
  'partition',
  'full disk',
  'blank disk',
  'old disk',
  'returning host',
] as const;
export type FaultName = (typeof FAULTS)[number];

/** The desired state of the cluster. Procedures change it. */
export interface Shape {
  readonly members: readonly string[];
  /** Whether the site has the changed setting, which must restart the members. */
  readonly isChanged: boolean;
  /** Whether the site names the newer version. */
  readonly isUpgraded: boolean;
}

/** The cluster of one trial. */
export interface Cluster {
  readonly fleet: Fleet;
  /** The path of the site file. */
  readonly site: string;
  /** The current content of the site. */
  readonly shape: Shape;
  /** The hosts that take part in this trial: the members, and those that join or leave. */
  readonly hosts: readonly LabHost[];
  /** Rewrites the site file. It does not apply it. */
  edit(change: Partial<Shape>): Promise<void>;
  /** Boots and enrolls another host with a data disk, and returns its name. */
  addHost(): Promise<string>;
}

/** A client of the service. Every call must end within about 30 s. */
export interface Store extends Partial<Disposable> {
  /** Resolves only once the service guarantees that the write survives the loss of one member, or a single server's crash. */
  put(key: string, value: string): Promise<void>;
  /** Has the same guarantee as `put`. */
  delete(key: string): Promise<void>;
  /** Resolves to undefined only if the service says that the key does not exist. */
  get(key: string): Promise<string | undefined>;
}

/** How to follow a message that advises something other than a complete `controller` command. */
export interface Advice {
  readonly when: RegExp;
  follow(cluster: Cluster, match: RegExpExecArray): Promise<unknown>;
}

/** A trial that aims at a window too narrow for seeds to hit reliably. */
export interface Scenario {
  readonly procedure: ProcedureName;
  readonly fault: FaultName;
  /** The number of members at the start, and after growing. Default: the subject's. */
  readonly sizes?: readonly [small: number, large: number];
  /**
   * The host that the fault strikes. Hosts are named h1, h2 and so on, and a shrink removes the last ones. A function
   * is called just before the procedure's command.
   */
  readonly victim: string | ((cluster: Cluster) => string | Promise<string>);
  /** The unit that is killed or stalled. Default: the subject's. */
  readonly unit?: string;
  /** How long a fault such as a stall lasts. Default: 20 s. */
  readonly durationMs?: number;
  /** Replaces the subject's site for this trial. */
  readonly site?: Subject['site'];
  /** Replaces the subject's client for this trial. */
  readonly connect?: Subject['connect'];
  /** Runs before the procedure, for example to slow down a copy. */
  before?(cluster: Cluster): Promise<unknown>;
  /** Is polled during the procedure. The fault starts once it is true. */
  isDue(cluster: Cluster): Promise<boolean>;
  /** Runs once the fault has ended, to undo `before`. */
  after?(cluster: Cluster): Promise<unknown>;
}

/** Describes one role to the fault harness. Each file in the subjects directory exports one as `subject`. */
export interface Subject {
  /** The name of the use in the site. */
  readonly use: string;
  /** The procedures that the role supports. */
  readonly procedures: readonly ProcedureName[];
  /** The seeds 0 to `trials - 1` always run. */
  readonly trials: number;
  /** Further seeds, each of which once found a bug. */
  readonly seeds?: readonly number[];
  /** Aimed trials, by name. */
  readonly scenarios?: Readonly<Record<string, Scenario>>;
  /** The number of members at the start of a trial, and after growing. A shrink starts with the larger one. */
  readonly sizes: readonly [small: number, large: number];
  /** The unit whose processes are killed and stalled. */
  readonly unit: string;
  /** Sends a signal to the service, if it does not run in `unit`. Returns the command to run on the host. */
  readonly signal?: (signal: 'KILL' | 'STOP' | 'CONT') => readonly string[];
  /** The mount point of each host's data disk. */
  readonly dataDisk: string;
  readonly cachedPackages?: readonly string[];
  /** Runs once before the first apply, to add artifacts and secrets. */
  prepare?(fleet: Fleet): Promise<unknown>;
  /** Runs on each new host before it joins. */
  prepareHost?(fleet: Fleet, host: string): Promise<unknown>;
  /** Returns the text of the site. Use `siteText`. */
  site(shape: Shape, fleet: Fleet): string | Promise<string>;
  /** Connects to the cluster. Members come and go, so use `cluster.hosts` or `cluster.shape` on each call. */
  connect(cluster: Cluster): Store | Promise<Store>;
  /** Asks the service's own tools. Resolves to true if every member of the site is healthy, or else to the problem. */
  health(cluster: Cluster): Promise<true | string>;
  /** The arguments of `controller` for a procedure, if the role needs other than the usual ones. */
  readonly commands?: {
    readonly upgrade?: (cluster: Cluster) => readonly string[];
    readonly backup?: (cluster: Cluster) => readonly string[];
    /** Required for the procedure `restore`. */
    readonly restore?: (cluster: Cluster) => readonly string[] | Promise<readonly string[]>;
  };
  /** Set this if a member can only be replaced by a rebuilt host of the same name. */
  readonly replacesInPlace?: boolean;
  readonly advice?: readonly Advice[];
}

/** A single server cannot survive the loss of its only disk, so its disk faults only take the volume away. */
export const isSingleServer = ({ sizes }: Pick<Subject, 'sizes'>): boolean => sizes[1] === 1;

/** Returns a site whose hosts are `members`, each on its own server. `use` is the body of the site's `use` function. */
export function siteText(members: readonly string[], imports: string, use: string): string {
  const hosts = Object.fromEntries(members.map((name) => [name, { labels: { server: name } }]));
  return `import { defineSite } from '@rolecall/roles';
${imports}

const members = ${JSON.stringify(members)};

export default defineSite({
  name: 'faults',
  hosts: ${JSON.stringify(hosts)},
  use: (${use.includes('secret(') ? '{ secret }' : ''}) => {
    ${use}
  },
});
`;
}
