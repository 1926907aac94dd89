/**
 * A `grep -E` pattern for the prefixes of transient units: the agent's steps, queries and undo timers, user
 * sessions, and a service of podman that exits when it is idle.
 */
export const TRANSIENT_UNITS = 'rolecall-(step|ask|undo)|run-|user@|user-runtime-dir@|netavark-dhcp-proxy';
