import { programText } from '@rolecall/roles';
import { JinjaError } from '../jinja/error.ts';
import { isDict, textOf } from '../jinja/values.ts';
import type { Packed } from '../role-assets.ts';
import { pathExists } from './commands.ts';
import type { Module } from './module.ts';
import { floatsAsText } from './module-arguments.ts';
import { isGiven, type ModuleParams, text } from './values.ts';

const LAUNCHER = programText(new URL('../module-kind/run-module.py', import.meta.url));

/** Ansible renames `cmd` before it calls the module. */
const commandArguments = ({ cmd, ...rest }: ModuleParams): ModuleParams =>
  cmd === undefined ? rest : { ...rest, _raw_params: cmd };

/** Creates a runner that delegates a task to the original Ansible module. */
export const ownModule =
  (module: string, packed: (name: string) => Packed): Module['run'] =>
  (given, { add, name, options, where, isLegacy }) => {
    if (packed(module).style !== undefined)
      throw new JinjaError('unsupported', `the module ${module} has no check mode: use t.onHost`);
    const { environment } = options;
    const variables = Object.entries(isDict(environment) ? environment : {}).filter(([, value]) => isGiven(value));
    const user = text(options, 'become_user');
    const declare = () =>
      add('ansible.module', name, {
        ...packed(module),
        launcher: LAUNCHER,
        arguments: floatsAsText(
          /^(ansible\.(builtin|legacy)\.)?command$/.test(module) ? commandArguments(given) : given,
        ),
        ...(user === undefined || user === 'root' ? {} : { user }),
        ...(variables.length === 0
          ? {}
          : { environment: Object.fromEntries(variables.map(([variable, value]) => [variable, textOf(value)])) }),
      });
    // Ansible checks `creates` before it calls this module, which ignores it.
    const creates = !isLegacy && /^(ansible\.(builtin|legacy)\.)?unarchive$/.test(module) && text(given, 'creates');
    if (creates) where(`! ${pathExists(creates, user)}`, declare);
    else declare();
    return undefined;
  };
