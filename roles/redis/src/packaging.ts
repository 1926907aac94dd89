import {
  byFamily,
  command,
  type Declared,
  directory,
  type Host,
  link,
  pkg,
  prerequisites,
  refuse,
  scriptsContext,
  selinuxPort,
  unit,
  withSelinux,
} from '@rolecall/roles';
import { ENGINES, type Engine, minPackageVersion } from './engines.ts';
import type { Params } from './params.ts';
import { DEBIAN_SCRIPTS, hasUnitAliasScript, type PackageScripts, pinScript, RHEL_SCRIPTS } from './programs.ts';

/** Describes how a family of distributions packages the server. */
export interface Packaging {
  readonly scripts: PackageScripts;
  minimum(engine: Engine): string;
  resources(host: Host, params: Params): readonly Declared[];
  /** Keeps the package manager on the installed major version. */
  pin(engine: Engine): readonly Declared[];
}

/** The version is only known once apt has run, so a command writes the pin. Removing the link lifts it. */
function aptPin(engine: Engine): readonly Declared[] {
  const target = `/var/lib/misc/rolecall-${engine}.pin`;
  const task = (name: string) => ['sh', '-c', pinScript(engine), 'pin', name, target];
  return [
    command(`pin the major version of ${ENGINES[engine].title}`, {
      argv: task('write'),
      unless: task('check'),
      onInterrupted: 'rerun',
    }),
    // apt uses the first pin that matches, so the user's own take precedence.
    link(`/etc/apt/preferences.d/zz-rolecall-${engine}`, { target }),
  ];
}

export const DEBIAN: Packaging = {
  pin: aptPin,
  scripts: DEBIAN_SCRIPTS,
  minimum: minPackageVersion,
  resources: (_host, { engine }) => [
    pkg(`${engine}-server`, { start: false, atLeast: minPackageVersion(engine) }),
    pkg(`${engine}-sentinel`, { start: false }),
  ],
};

/** The policy already lets Redis listen on these. */
const REDIS_PORTS = [6379, 16379, 26379];

const oldestMajor = (engine: Engine): string => `${ENGINES[engine].majors[0]}`;

/** RHEL's unit is redis.service. An alias gives it Debian's name, which the role's scripts and drop-ins use. */
function rhelResources(host: Host, { engine, metrics, port, sentinel }: Params): readonly Declared[] {
  if (metrics)
    refuse(
      `\`metrics\` is not supported on ${host.name}: the RHEL family has no package of the exporter. Set it to false`,
    );
  const ports = [port, sentinel.port].filter((number) => !REDIS_PORTS.includes(number));
  return [
    ...prerequisites(host, 'backups'),
    pkg(engine, { start: false, atLeast: oldestMajor(engine) }),
    // Health checks run in the server's group. An upgrade resets the directory's group, and then restarts the server.
    directory(`/etc/${engine}`, { owner: engine, group: engine, mode: 0o750, remove: 'keep' }),
    unit(`${engine}.service`, {
      dropIn: 'rolecall-group',
      content: `[Service]\nExecStartPre=+/usr/bin/chgrp ${engine} /etc/${engine}\n`,
    }),
    // As in Debian's units. A server fails to start until its address exists, which may take a while at boot.
    // Redis rewrites its configuration, which has passwords, with mode 0644 less the umask.
    ...[engine, `${engine}-sentinel`].map((name) =>
      unit(`${name}.service`, { dropIn: 'rolecall-restart', content: '[Service]\nRestart=always\nUMask=007\n' }),
    ),
    link(`/etc/systemd/system/${engine}-server.service`, {
      target: `/usr/lib/systemd/system/${engine}.service`,
    }),
    command(`load the alias ${engine}-server.service`, {
      argv: ['systemctl', 'daemon-reload'],
      unless: ['sh', '-c', hasUnitAliasScript(engine)],
      onInterrupted: 'rerun',
    }),
    ...withSelinux(host, [
      scriptsContext(),
      ...ports.map((number) => selinuxPort(`${number}/tcp`, { type: 'redis_port_t' })),
    ]),
  ];
}

const RHEL: Packaging = { scripts: RHEL_SCRIPTS, minimum: oldestMajor, resources: rhelResources, pin: () => [] };

export const packagingOn = (host: Host): Packaging => byFamily(host, { debian: DEBIAN, rhel: RHEL });
