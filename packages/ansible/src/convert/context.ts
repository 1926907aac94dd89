import type { UnconvertedTask } from '../direct/unconverted.ts';
import type { LookupCall } from '../outside-lookups.ts';
import type { Locals } from './expression.ts';
import type { Impact, Rated } from './faithfulness.ts';
import type { Level, Surroundings } from './keywords.ts';
import type { Entry, Task } from './read-task.ts';
import type { YamlFile } from './read-yaml.ts';

/** The result of converting a task. */
export interface Outcome {
  /** `tasks/main.yml:12` */
  readonly at: string;
  readonly name: string;
  readonly is: 'converted' | 'by its module' | 'on the host' | 'left' | 'other system' | 'language' | 'only looks';
  /** The reason, if the task was left unconverted or became a host task. */
  readonly why?: string;
  /** The module of an unconverted task. */
  readonly module?: string;
}

/** Something that was converted, but does not behave exactly as it does in Ansible. */
export interface Difference extends Rated {
  /** `tasks/main.yml:12` */
  readonly at: string;
  readonly what: string;
}

/** The questions that code generation asks a `HostTaskPlan`, which documents them. */
export interface HostTaskDecisions {
  readonly flow: {
    isRead(name: string): boolean;
    readonly dependsOnActiveHosts: boolean;
    readsMember(name: string, members: RegExp): boolean;
    closure(names: readonly string[]): readonly string[];
  };
  readonly isExact: boolean;
  /** Returns the reason why other tasks could miss a variable that this host task sets, if any. */
  hiddenVariableReason(entry: Entry): string | undefined;
  isUnobserved(entry: Entry): boolean;
  propertiesOf(entry: Entry): Entry;
  readsRecorded(names: readonly string[]): boolean;
  reasonFor(entry: Entry): string | undefined;
  mayCheck(entry: Entry): boolean;
  watchedBy(entry: Entry): readonly string[];
  registeredInside(entry: Entry): readonly string[];
  conditionReason(entry: Entry): string | undefined;
  resultOfOtherHost(entry: Entry): string | undefined;
  differenceOf(entry: Entry): string | undefined;
}

/** Facts about all tasks of a play and its roles that affect the conversion of a single task. */
export interface Usage {
  /** The variables that are only known on the host: task results, and facts derived from them. */
  readonly registered: ReadonlySet<string>;
  /** The registered names of read-only commands whose output is used in a value. They run before the plan. */
  readonly reads: ReadonlySet<string>;
  /** Returns the tasks that register a result under this name. */
  readonly registeredBy: (name: string) => readonly Task[];
  /** Returns true if tasks may set the variable while the play runs. */
  readonly isAssigned: (name: string) => boolean;
  /** Returns true if a task or role inside the entry may give the variable a value of its own. */
  readonly isSetInside: (name: string, entry: Entry, level: Level) => boolean;
  /** The files that `tasks_from` selects, without their extension, by role. */
  readonly entryPoints: ReadonlyMap<string, ReadonlySet<string>>;
  /** Undefined if Ansible's modules are not packed, which host tasks need. */
  readonly plan?: HostTaskDecisions;
  /** Undefined for a role that is imported without its project. */
  readonly delegations?: Record<'idOf' | 'reasonFor', (entry: Entry) => string | undefined>;
  /** See `LocalReads`. Undefined for a role that is imported without its project. */
  readonly localReads?: {
    reasonFor(entry: Entry): string | undefined;
    isResolved(entry: Entry): boolean;
    readonly lookups: { handles(call: LookupCall): boolean };
  };
  /** Returns true if a `run_once` task may be reached by other hosts and not by the first. */
  readonly mayMissFirstHost?: (entry: Entry) => boolean;
  /** See `PlayParts`. */
  readonly markOf?: (entry: Entry) => string | undefined;
  /** See `deferTask`. Only a direct run has it. */
  readonly defer?: (entry: Entry) => Omit<UnconvertedTask, 'why'> | undefined;
  readonly surroundingsOf: (entry: Entry, level: Level) => Surroundings;
}

/** Information about the role whose tasks are being converted. */
export interface Context {
  readonly usage: Usage;
  /** True for a play's own tasks. */
  readonly isPlay: boolean;
  /** Returns true if a file name leads from a role to a file of the playbook that was not imported with it. */
  readonly lacksPlaybookFile: (name: string) => boolean;
  /** Returns true if the role also defines the variable, so that a registered result only sometimes overrides it. */
  readonly hasDefault: (name: string) => boolean;
  /** Returns the reason why an Ansible module can't be packed, if any. `name` is spelled as in the task. */
  readonly packingError: (name: string) => string | undefined;
  /** Returns the reason why a file can't be used as the `src` of a task, if any. */
  readonly sourceError: (module: string, source: string) => string | undefined;
  /** Returns the name of the function generated for an included task file, or undefined if the file doesn't exist. */
  readonly functionOf: (file: string, from: string) => string | undefined;
  /** Returns the task files that a templated file name could resolve to, by name, or undefined if none exists. */
  readonly choices: (written: string, from: string) => Readonly<Record<string, string>> | undefined;
  /** Returns the identifier under which a role is imported, or undefined if it isn't part of this conversion. */
  readonly roleOf: (name: string) => string | undefined;
  /** Returns the function for one of this role's own task files, if `role` names this role. */
  readonly ownFunction: (role: string, file: string) => string | undefined;
  /** Returns those `vars` of a role entry that take effect. */
  readonly entryVars: (role: string, vars: Entry) => Entry;
  readonly told: (outcome: Outcome) => void;
  readonly differs: (at: string, what: string, impact?: Impact) => void;
  /** Records a notification, so that the play can be checked for its handler. */
  readonly notifies: (at: string, topic: string) => void;
}

/** A task's location and scope. */
export interface Place {
  readonly file: YamlFile;
  readonly name: string;
  readonly locals: Locals;
  /** True inside a handler, or under a condition on whether another task has changed something. */
  readonly isTriggered?: boolean;
  /** True under a condition that only the host can evaluate. */
  readonly isGuarded?: boolean;
}
