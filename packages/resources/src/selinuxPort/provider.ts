import { changePolicy, localSettingProvider } from '../selinux/local-setting.ts';
import { define } from '../selinux/semanage.ts';
import type { SelinuxPortParams } from './resource.ts';

const argumentsOf = (port: string): readonly string[] => ['--proto', ...port.split('/').reverse()];

/** Manages the SELinux types of ports. */
export const selinuxPortProvider = localSettingProvider<SelinuxPortParams>({
  file: 'ports.local',
  desired: ({ type }) => type,
  // A line looks like `portcon tcp 6000 - 6010 system_u:object_r:http_port_t:s0`.
  valueIn: ([, protocol, ...rest], { port }) =>
    `${rest.slice(0, -1).join('')}/${protocol}` === port ? rest.at(-1)?.split(':')[2] : undefined,
  set: (host, { port }, type) =>
    define(host, `labeling port ${port} failed`, 'port', ['--type', type, ...argumentsOf(port)]),
  async unset(host, { port }) {
    await changePolicy(host, `resetting the label of port ${port} failed`, [
      'semanage',
      'port',
      '--delete',
      ...argumentsOf(port),
    ]);
  },
});
