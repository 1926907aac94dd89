import type { Item } from '../items.ts';
import type { Project } from '../project.ts';
import type { Result } from '../registered.ts';
import type { Variables } from '../variables.ts';
import type { ModuleParams } from './values.ts';

/** The context in which a module runs. */
export interface ModuleContext {
  /** The task's name. */
  readonly name: string;
  /** Task keywords such as `become_user` and `environment`. */
  readonly options: ModuleParams;
  readonly variables: Variables;
  /** True for code that was generated without `format: 2`. Its resources must stay as they are. */
  readonly isLegacy: boolean;
  /** True if the task only runs after another has changed something, as a handler does. */
  readonly isTriggered: boolean;
  /** Reads a file of the role: `templates/…` or `files/…`. */
  readonly file: (name: string) => string;
  /** Lists the files in one of the role's directories. */
  readonly files: (folder: string) => readonly string[];
  readonly project?: Project | undefined;
  /** Adds a resource to the role. Returns false if an earlier task has already declared exactly the same. */
  readonly add: (kind: Item['kind'], key: string, params?: ModuleParams) => boolean;
  /** Adds a command that Ansible's module would not run. It neither notifies handlers nor marks the task as changed. */
  readonly addSilentCommand: (name: string, params: ModuleParams) => void;
  /** Guards the resources added by `then` with a shell condition that runs on the host. */
  readonly where: (shell: string, then: () => void) => void;
}

/** Converts an Ansible module's tasks to resources. */
export interface Module {
  /** The supported parameters. A task that uses any other isn't converted. */
  readonly accepts: readonly string[];
  /** Returns the reason why a task with these unevaluated parameters has no equivalent resource. */
  readonly unlike?: (given: ModuleParams) => string | undefined;
  /** Adds the task's resources, and returns any additional data for `register`. */
  readonly run: (given: ModuleParams, around: ModuleContext) => Omit<Result, 'ids'> | undefined;
}
