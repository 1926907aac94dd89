import {
  type Asked,
  artifact,
  ask,
  type Declared,
  type DiagnosticText,
  directory,
  execWords,
  file,
  type Host,
  programText,
  service,
  unit,
  user,
} from '@rolecall/roles';
import type { Applied } from './change.ts';
import { volumeResources } from './guard.ts';
import type { HostParams } from './params.ts';
import { serviceSetPaths } from './paths.ts';
import { type Placement, servicesOn } from './placement.ts';
import { runningOf } from './running.ts';
import type { AnySet, Running } from './set.ts';

/** The result of `decide` for a service set. */
export interface Decision {
  readonly placement: Placement;
  readonly warnings: readonly DiagnosticText[];
  readonly order: readonly string[];
  /** For each host, the services that it runs now, according to its own record. */
  readonly current?: Readonly<Record<string, readonly string[]>>;
}

export interface Member {
  readonly use: string;
  readonly params: HostParams;
  readonly host: Host;
  readonly peers: readonly Host[];
  readonly decided: Decision;
}

const PORTS_PROGRAM = programText(new URL('./ports.sh', import.meta.url));

/** Describes the process that runs on a host. */
export function processOn(set: AnySet, { use, params, host, peers, decided }: Member): Running<object, string> {
  const addresses = new Map(peers.map(({ name, address }) => [name, address]));
  const places = Object.entries(decided.placement).map(([name, hosts]) => [
    name,
    hosts.flatMap((hostName) => addresses.get(hostName) ?? []),
  ]);
  return runningOf(set, {
    use,
    mode: params.mode,
    settings: params.settings,
    keys: params.keys,
    services: servicesOn(decided.placement, host.name),
    address: host.address,
    places: Object.fromEntries(places),
  });
}

const portNumbers = (set: AnySet, services: readonly string[]): readonly number[] =>
  services.flatMap((name) => Object.values(set.services[name]?.ports ?? {}));

const unitText = (set: AnySet, services: readonly string[], args: readonly string[]): string => {
  const { release, data } = serviceSetPaths(set.name);
  return `[Unit]
Description=${set.name}: ${services.join(', ')}
Wants=network-online.target
After=network-online.target

[Service]
User=${set.name}
WorkingDirectory=${data}
ExecStart=${execWords([`${release}/current/${set.program}`, ...args])}
Restart=always
RestartSec=2
LimitNOFILE=65536
NoNewPrivileges=yes
PrivateTmp=yes
ProtectHome=yes
ProtectSystem=strict
ReadWritePaths=${data}

[Install]
WantedBy=multi-user.target
`;
};

/** Returns the set's resources for one host. */
export function resourcesOn(set: AnySet, member: Member): readonly Declared[] {
  const { name } = set;
  const { params, decided } = member;
  const paths = serviceSetPaths(name);
  const running = processOn(set, member);
  const configFile = `${paths.settings}/${set.configFile}`;
  const release = artifact(paths.release, params.release);
  const config = file(configFile, {
    content: set.config(running as never),
    owner: 'root',
    group: name,
    mode: 0o640,
  });
  const applied: Applied = { mode: params.mode, placement: decided.placement };
  const args = set.words({ ...running, configFile } as never);
  const leaving = member.decided.current?.[member.host.name]?.filter((other) => !running.services.includes(other));
  const closed = portNumbers(set, leaving ?? []);
  const daemon = unit(`${name}.service`, { content: unitText(set, running.services, args) });
  return [
    user(name, { system: true }),
    ...volumeResources(set, running.services),
    directory(paths.settings),
    directory(paths.data, { owner: name, group: name, mode: 0o750 }),
    ...running.services.map((serviceName) =>
      directory(`${paths.data}/${serviceName}`, { owner: name, group: name, mode: 0o700 }),
    ),
    release,
    config,
    daemon,
    service(name, {
      enabled: true,
      running: true,
      restartOn: [release, config, daemon],
      ...(closed.length > 0 && { mayStop: closed.map((port) => `tcp/${port}`) }),
    }),
    // Written last, so that it only records a placement that was fully applied.
    file(paths.applied, { content: `${JSON.stringify(applied)}\n` }),
  ];
}

/** Returns the set's health probe. By default, it checks that all ports accept connections. */
export function probeOf(set: AnySet, member: Member): Asked<unknown> {
  const running = processOn(set, member);
  const custom = set.probe?.(running as never);
  if (custom !== undefined) return custom;
  const ports = portNumbers(set, running.services);
  return ask.command(['bash', '-c', PORTS_PROGRAM, 'bash', running.address, ...ports.map(String)], {
    until: ({ exitCode, stderr }) => exitCode === 0 || stderr.trim(),
  });
}
