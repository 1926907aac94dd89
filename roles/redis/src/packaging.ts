import {
  byFamily,
  command,
  type Declared,
  directory,
  type Host,
  link,
  pkg,
  prerequisites,
  programText,
  refuse,
  rhelScript,
  scriptsContext,
  selinuxPort,
  unit,
  withSelinux,
} from '@rolecall/roles';
import { ENGINES, type Engine, minPackageVersion, renamer } from './engines.ts';
import type { Params } from './params.ts';
import {
  DATA_PROGRAM,
  FIND_EXISTING_PROGRAM,
  INSTALLATION_PROGRAM,
  UPGRADE_CHECK_PROGRAM,
  VERSION_CHECK_PROGRAM,
} from './programs.ts';

/** Describes how a family of distributions packages the server. */
export interface Packaging {
  readonly scripts: Readonly<
    Record<'data' | 'findExisting' | 'installation' | 'upgradeCheck' | 'versionCheck', string>
  >;
  minimum(engine: Engine): string;
  resources(host: Host, params: Params): readonly Declared[];
}

export const DEBIAN: Packaging = {
  scripts: {
    data: DATA_PROGRAM,
    findExisting: FIND_EXISTING_PROGRAM,
    installation: INSTALLATION_PROGRAM,
    upgradeCheck: UPGRADE_CHECK_PROGRAM,
    versionCheck: VERSION_CHECK_PROGRAM,
  },
  minimum: minPackageVersion,
  resources: (_host, { engine }) => [
    pkg(`${engine}-server`, { start: false, atLeast: minPackageVersion(engine) }),
    pkg(`${engine}-sentinel`, { start: false }),
  ],
};

const UPGRADE_CHECK_ON_RHEL = programText(new URL('./upgrade-rhel.sh', import.meta.url));
const RPM_VERSIONS = `echo rpm=yes
rpm_version "$engine" | sed 's/^/installed=/'
dnf -Cq repoquery --latest-limit 1 --qf 'candidate=%{version}-%{release}' "$engine" || echo candidate=unknown
`;
/** The policy already lets Redis listen on these. */
const REDIS_PORTS = [6379, 16379, 26379];

const oldestMajor = (engine: Engine): string => `${ENGINES[engine].majors[0]}`;

/** RHEL's unit is redis.service. An alias gives it Debian's name, which the role's scripts and drop-ins use. */
function rhelResources(host: Host, { engine, metrics, port, sentinel }: Params): readonly Declared[] {
  if (metrics)
    refuse(
      `\`metrics\` is not supported on ${host.name}: the RHEL family has no package of the exporter. Set it to false`,
    );
  const rename = renamer(engine);
  const ports = [port, sentinel.port].filter((number) => !REDIS_PORTS.includes(number));
  return [
    ...prerequisites(host, 'backups'),
    pkg(engine, { start: false, atLeast: oldestMajor(engine) }),
    // Health checks run in the server's group. An upgrade resets the directory's group, and then restarts the server.
    directory(`/etc/${engine}`, { owner: engine, group: engine, mode: 0o750, remove: 'keep' }),
    unit(`${engine}.service`, {
      dropIn: 'rolecall-group',
      content: rename('[Service]\nExecStartPre=+/usr/bin/chgrp redis /etc/redis\n'),
    }),
    // As in Debian's units. A server fails to start until its address exists, which may take a while at boot.
    // Redis rewrites its configuration, which has passwords, with mode 0644 less the umask.
    ...[engine, `${engine}-sentinel`].map((name) =>
      unit(`${name}.service`, { dropIn: 'rolecall-restart', content: '[Service]\nRestart=always\nUMask=007\n' }),
    ),
    link(rename('/etc/systemd/system/redis-server.service'), {
      target: rename('/usr/lib/systemd/system/redis.service'),
    }),
    command(rename('load the alias redis-server.service'), {
      argv: ['systemctl', 'daemon-reload'],
      unless: ['sh', '-c', rename('systemctl show --property=Names redis.service | grep -q redis-server')],
      onInterrupted: 'rerun',
    }),
    ...withSelinux(host, [
      scriptsContext(),
      ...ports.map((number) => selinuxPort(`${number}/tcp`, { type: 'redis_port_t' })),
    ]),
  ];
}

const rhel = (): Packaging => ({
  scripts: {
    data: rhelScript(DATA_PROGRAM, [[/^shipped\(\) .*/m, 'shipped() { rpm_shipped "$2"; }']]),
    findExisting: rhelScript(FIND_EXISTING_PROGRAM, [['/redis-server\\.service', '/redis\\.service']]),
    installation: rhelScript(INSTALLATION_PROGRAM, [
      [/^package=.*?apt-cache[^\n]*\n/ms, RPM_VERSIONS],
      ['"/etc/systemd/system/$engine-server.service" ', '"/etc/systemd/system/$engine".service* '],
    ]),
    upgradeCheck: rhelScript(UPGRADE_CHECK_ON_RHEL),
    versionCheck: rhelScript(VERSION_CHECK_PROGRAM, [
      [/^package=\$\(dpkg.*/m, 'package=$(rpm_version redis)'],
      ['dpkg --compare-versions "$package" ge', '! rpm_older "$package"'],
      ['dpkg --compare-versions "$version" lt', 'rpm_older "$version"'],
    ]),
  },
  minimum: oldestMajor,
  resources: rhelResources,
});

export const packagingOn = (host: Host): Packaging => byFamily(host, { debian: () => DEBIAN, rhel })();
