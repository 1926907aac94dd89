import type { Handler, Vars } from './handlers.ts';
import type { Dict } from './jinja/values.ts';
import type { Keywords } from './keywords.ts';
import type { Project } from './project.ts';
import type { Result } from './registered.ts';

/** An Ansible module, packed with all its imports. */
export interface Packed {
  /** The Python module name. */
  readonly module: string;
  /** A base64-encoded zip archive, or a program if there is a `style`. */
  readonly code: string;
  /** The format of the file from which a standalone program reads its arguments. */
  readonly style?: 'json' | 'pairs';
}

/** A converted role's assets: everything other than its tasks. */
export interface RoleAssets<Play = never> {
  readonly name: string;
  /** The contents of the files in `vars/`, by file name. */
  readonly variables: Readonly<Record<string, Dict>>;
  readonly file: (name: string) => string;
  readonly files: (folder: string) => readonly string[];
  /** The files next to the playbook, if the play reads any. */
  readonly project?: Project | undefined;
  readonly handlers: Readonly<Record<string, Handler<Play>>>;
  /** Returns a packed Ansible module. */
  readonly packed: (name: string) => Packed;
}

/** Output of the read-only commands that ran on hosts before the plan, keyed by the tasks' `register` names. */
export interface Readings {
  /** All registered names, including those without a result. */
  readonly names: readonly string[];
  readonly answers: Readonly<Record<string, Result['answer']>>;
  /** Records a command when its task is reached. */
  readonly note?: ((name: string, program: readonly string[]) => void) | undefined;
}

/** Task keywords other than the module's parameters, under their Ansible names. */
export interface TaskOptions extends Omit<Keywords, 'when'> {
  readonly register?: string;
  readonly changed_when?: unknown;
  /** `false`, or Jinja conditions on the result that is registered by the same task. */
  readonly failed_when?: unknown;
  /** How many times to retry a failing command, and the delay between attempts in seconds. */
  readonly retries?: unknown;
  readonly delay?: unknown;
}

/** An entry of a play's `roles` or a role's `dependencies`. */
export interface RoleEntry extends Keywords {
  /** A role created by `ansibleRole`. */
  readonly role: object;
  readonly vars?: Dict;
  /** Role parameters. They take precedence over `vars` and over facts. */
  readonly params?: Dict;
  /** The results that the role's tasks register. If `when` is false, they say that their tasks were skipped. */
  readonly registers?: readonly string[];
  /** The reason why a direct run could not convert the entry. The plan fails unless the host skips the role. */
  readonly unconverted?: string;
  /** Tags select nothing here, but Ansible runs a role again if they differ. */
  readonly tags?: readonly string[];
}

/** The options of `include_role` and `import_role`. */
export interface IncludeOptions {
  /** The task file to run instead of `main.yml`. */
  readonly tasks_from?: string;
  /** Makes the role's defaults and variables visible to later tasks. */
  readonly public?: boolean;
}

/** A role that is included from another role's tasks. */
export interface Included<Play> {
  readonly role: RoleAssets<Play>;
  readonly defaults: Dict;
  readonly vars: Dict;
  readonly tasks: (t: Play, vars: Vars) => void;
  readonly tasksFrom: Readonly<Record<string, (t: Play, vars: Vars) => void>>;
  readonly dependencies: readonly RoleEntry[];
  readonly allowsDuplicates: boolean;
}

/** The role whose files and handlers are in scope, and a resolver for included roles. */
export interface Current<Play> {
  role: RoleAssets<Play>;
  readonly include: (converted: object) => Included<Play>;
}
