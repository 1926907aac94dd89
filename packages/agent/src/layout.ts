import { join } from 'node:path';

/**
 * The agent's paths on a host, shared by the install script and the agent itself.
 *
 *     /opt/rolecall/runtime/ID/    node, pty.node, libexec/policy-rc.d and licenses from the package (immutable)
 *     /opt/rolecall/release/ID/    agent.cjs, and a node symlink to its runtime
 *     /opt/rolecall/current        symlink to one release, replaced atomically
 */
export const LAYOUT = {
  /** The installation directory. */
  root: '/opt/rolecall',
  /** Symlink to the active release. */
  current: '/opt/rolecall/current',
  /** Journal, spools and fact cache. Accessible only to root. */
  state: '/var/lib/rolecall',
  /** Key, certificate and trusted CA. Accessible only to root. */
  settings: '/etc/rolecall',
  service: 'rolecall-agent.service',
  /** The slice for the units of all commands that make changes. */
  slice: 'rolecall-steps.slice',
} as const;

/** The controller's address for an agent started by `--ssh` or `--local`. Firewall rules contain the port. */
export const TUNNEL_URL = 'https://127.0.0.1:7444';

/** Files that exist only while `--ssh` or `--local` runs an agent. session.sh has the same paths. */
export const SESSION = {
  folder: '/run/rolecall/session',
  ca: '/run/rolecall/session/ca.crt',
  /** The proxy variables of the session's environment. */
  proxy: '/run/rolecall/session/proxy.env',
  /** Created at the end if nothing was applied to the host. */
  unused: '/run/rolecall/session/unused',
} as const;

/** Twelve hex digits are enough to distinguish the few versions on a host. */
const shortened = (hash: string): string => hash.slice(0, 12);

/** Returns a runtime's directory. `id` is the hash of its contents. */
export const runtimeFolder = (id: string): string => join(LAYOUT.root, 'runtime', shortened(id));

/** Returns a release's directory, given its bundle hash and runtime id. */
export const releaseFolder = (sha256: string, runtimeId: string): string =>
  join(LAYOUT.root, 'release', `${shortened(sha256)}-${shortened(runtimeId)}`);

/**
 * Returns the path of the policy-rc.d script that forbids starting services. It is mounted over /usr/sbin/policy-rc.d
 * during package installs that must not start anything. `node` is `process.execPath`.
 */
export const policyRcD = (node: string): string => join(node, '..', 'libexec', 'policy-rc.d');
