import { accountModules } from './accounts.ts';
import { commandModules } from './commands.ts';
import { dnfModules } from './dnf.ts';
import { fetchingModules } from './fetching.ts';
import { fileModules } from './files.ts';
import { firewalld } from './firewalld.ts';
import { lineModules } from './lines.ts';
import type { Module } from './module.ts';
import { packageModules } from './packages.ts';
import { selinuxModules } from './selinux.ts';
import { serviceModules } from './services.ts';
import { systemModules } from './system.ts';

/** The Ansible modules that convert to resources, by name without the collection. */
const all = {
  ...packageModules,
  ...fileModules,
  ...lineModules,
  ...serviceModules,
  ...commandModules,
  ...accountModules,
  ...systemModules,
  ...fetchingModules,
  ...dnfModules,
  ...selinuxModules,
  firewalld,
};

/** Modules whose tasks are identified by their name, because no parameter can serve as a key. */
export const COMMANDS = ['command', 'shell', 'raw'] as const;

export type ModuleName = keyof typeof all;
export const modules: Readonly<Record<ModuleName, Module>> = all;
