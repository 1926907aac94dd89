import { JinjaError } from '../jinja/error.ts';
import type { Module } from './module.ts';
import { list, type ModuleParams, requireText, text, yes } from './values.ts';

const onlyPresent = ({ state = 'present' }: ModuleParams): string | undefined =>
  state === 'present' ? undefined : 'deleting an SELinux rule';

const seboolean: Module = {
  accepts: ['name', 'state', 'persistent'],
  unlike: ({ persistent }) =>
    /^(true|yes)$/i.test(String(persistent)) ? undefined : 'a boolean that is not `persistent`',
  run(given, { add }) {
    requireText(given, 'state');
    add('selinuxBoolean', requireText(given, 'name'), { on: yes(given, 'state') });
    return undefined;
  },
};

const seport: Module = {
  accepts: ['ports', 'proto', 'setype', 'state'],
  unlike: onlyPresent,
  run(given, { add }) {
    requireText(given, 'ports');
    for (const port of list(given, 'ports') ?? [])
      add('selinuxPort', `${port}/${requireText(given, 'proto')}`, { type: requireText(given, 'setype') });
    return undefined;
  },
};

const TREE = /^((?:[\w/@.-]|\\\.)+)\(\/\.\*\)\?$/;

const sefcontext: Module = {
  accepts: ['target', 'path', 'setype', 'state'],
  unlike: (given) =>
    TREE.test(String(given.target ?? given.path).replace(/\{\{.*?\}\}/g, 'x'))
      ? onlyPresent(given)
      : 'another pattern than PATH(/.*)?',
  run(given, { add }) {
    const target = requireText(given, 'target', 'path');
    const path = TREE.exec(target)?.[1]?.replaceAll('\\', '');
    if (path === undefined) throw new JinjaError('unsupported', `${target} is not supported: use PATH(/.*)?`);
    add('selinuxFileContext', path, { type: requireText(given, 'setype') });
    return undefined;
  },
};

const selinux: Module = {
  accepts: ['state', 'policy'],
  run(given, { add }) {
    const [state, policy] = [requireText(given, 'state'), text(given, 'policy')];
    if (!['enforcing', 'permissive', 'disabled'].includes(state))
      throw new JinjaError('value', `invalid SELinux state ${state}`);
    // A host whose policy is missing does not boot.
    const validate = policy &&
      state !== 'disabled' && { validate: ['test', '-d', `/etc/selinux/${policy}/policy`, '-a', '-f', '{}'] };
    add('file', '/etc/selinux/config', {
      format: 'equals',
      keys: { SELINUX: state, ...(policy && { SELINUXTYPE: policy }) },
      ...validate,
    });
    // As in Ansible, enabling or disabling it takes a reboot.
    const mode = state === 'enforcing' ? 'Enforcing' : 'Permissive';
    add('command', `setenforce ${mode}`, {
      argv: ['setenforce', mode],
      unless: ['sh', '-c', 'getenforce | grep -qx -e "$1" -e Disabled', 'sh', mode],
      onInterrupted: 'rerun',
    });
    return undefined;
  },
};

export const selinuxModules = { seboolean, seport, sefcontext, selinux } satisfies Readonly<Record<string, Module>>;
