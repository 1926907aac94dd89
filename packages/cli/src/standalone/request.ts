import type { Context } from '../context.ts';
import type { LoginOptions } from '../enroll/ssh-options.ts';
import type { ParameterOptions } from '../options/site-parameters.ts';

export interface StandaloneOptions extends LoginOptions {
  readonly ssh?: true;
  readonly local?: true;
  readonly host?: string;
  readonly image?: true;
  readonly replace?: readonly string[];
  readonly limit?: string;
  /** The playbook that the site was converted from. */
  readonly playbook?: string;
  readonly askApproval?: boolean;
  readonly check?: boolean;
  readonly detach?: boolean;
}

/** The site file, run or stored version that a command works on. It determines the hosts that it needs. */
export type Subject =
  | { readonly site: string | undefined; readonly parameters: (ParameterOptions & { readonly resume?: string }) | null }
  | { readonly hosts: readonly string[] }
  | { readonly run: string }
  | { readonly name: string | undefined; readonly version: number };

export interface StandaloneCommand {
  readonly subject: Subject;
  /** Whether the command may change hosts. */
  readonly applies: boolean;
  /** Runs the command, and returns its exit code. */
  readonly action: (context: Context) => Promise<number>;
}
