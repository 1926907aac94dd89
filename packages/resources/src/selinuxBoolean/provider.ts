import { RESET_BOOLEAN } from '../generated/programs.ts';
import { commandFailed, succeeded } from '../host/checked.ts';
import { systemPython } from '../host/family.ts';
import { changePolicy, localSettingProvider } from '../selinux/local-setting.ts';
import type { SelinuxBooleanParams } from './resource.ts';

/** Manages SELinux booleans, both in the kernel and in the policy store. */
export const selinuxBooleanProvider = localSettingProvider<SelinuxBooleanParams>({
  file: 'booleans.local',
  desired: ({ on }) => (on ? 'on' : 'off'),
  valueIn: ([line], { name }) => (line === `${name}=1` ? 'on' : line === `${name}=0` ? 'off' : undefined),
  async isInEffect(host, { name }, value) {
    const argv = ['getsebool', name];
    const completed = await host.query(argv);
    if (!succeeded(completed)) throw commandFailed(`reading the SELinux boolean ${name} failed`, argv, completed);
    return completed.stdout.includes(`--> ${value}`);
  },
  async set(host, { name }, value) {
    await changePolicy(host, `setting the SELinux boolean ${name} failed`, ['setsebool', '-P', name, value]);
  },
  async unset(host, { name }) {
    await changePolicy(host, `resetting the SELinux boolean ${name} failed`, [
      await systemPython(host),
      '-I',
      '-c',
      RESET_BOOLEAN,
      name,
    ]);
  },
});
