export { Accounts, type Group, type User } from './accounts.ts';
export { type Boot, openBoot } from './boot.ts';
export { type CommandsOptions, openCommands } from './commands/commands.ts';
export type { Folders } from './commands/paths.ts';
export type { RunnerArgv } from './commands/unit.ts';
export type { CommandId, Commands, HostFor, OnOutput, PendingRestartLedger, Settled } from './contract.ts';
export { createHost, type HostOptions } from './host.ts';
export { type HostSystem, type HostSystemOptions, openHost } from './open.ts';
export { openPendingRestarts, type PendingRestarts, type PendingRestartsOptions } from './pending-restarts.ts';
