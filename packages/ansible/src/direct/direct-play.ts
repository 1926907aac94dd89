import type { Dict } from '../jinja/values.ts';

/** The facts that a plan can read from a host ahead of the play. */
export const FACT_PROGRAMS: Readonly<Record<string, readonly string[]>> = {
  ansible_distribution_version: ['cat', '/etc/debian_version'],
  ansible_fqdn: ['python3', '-I', '-c', 'import socket; print(socket.getfqdn())'],
  // This is how Ansible finds the default route. It sends no packet.
  ansible_default_ipv4: ['ip', '-4', 'route', 'get', '8.8.8.8'],
};

/** The variables whose values are placeholders. */
export const LOCAL_PATHS: readonly string[] = ['playbook_dir', 'inventory_dir', 'role_path'];

/** Marks a play that runs without a review. Each variable then has Ansible's value, or fails the plan when it is read. */
export interface DirectPlay {
  /** The special variables that Ansible has reported. */
  readonly variables: Dict;
  /** Set if a task may read one of `LOCAL_PATHS`. Their values are then also rejected inside other paths. */
  readonly readsPaths: boolean;
  /** Keys of `FACT_PROGRAMS`. */
  readonly readFacts: readonly string[];
  /** Undefined if `hostvars` is unavailable. It uses Rolecall's host names. */
  readonly hostvars?: {
    /** The variables that tasks may set. */
    readonly assigned: readonly string[];
    /** The hosts whose facts Ansible has not gathered by this play. */
    readonly withoutFacts: readonly string[];
    /** The results of `slurp` that other hosts read, by variable. */
    readonly files: Readonly<Record<string, { readonly path: string; readonly hosts: readonly string[] }>>;
  };
}

/** The output of the programs that have succeeded, by host and variable. */
export type Outputs = Readonly<Record<string, Readonly<Record<string, string>>>>;

/** Returns the read-only programs that run before the plan. Those without `hosts` run on every host. */
export function programsOf(
  play: DirectPlay | undefined,
): readonly { name: string; argv: readonly string[]; hosts?: readonly string[]; readsAll?: boolean }[] {
  const files = Object.entries(play?.hostvars?.files ?? {});
  return [
    ...(play?.readFacts ?? []).map((name) => ({ name, argv: FACT_PROGRAMS[name] ?? [] })),
    // The output is stored, so the file must be world-readable, or a public key.
    ...files.map(([name, { path, hosts }]) => ({
      name,
      hosts,
      readsAll: path.endsWith('.pub'),
      argv: ['base64', '-w0', '--', path],
    })),
  ];
}
