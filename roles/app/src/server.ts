import { command, type Declared, execWords, file, link, service, unit } from '@rolecall/roles';
import { environmentPath, MARK, PROGRAM, releasePath, rootOf, searchPath, sshDirectory } from './paths.ts';
import type { Deployment } from './release.ts';

/** Returns the environment of the server and the migration. */
export const environmentOf = ({ params: { port, environment } }: Deployment): Readonly<Record<string, string>> => ({
  ...(port !== undefined && { PORT: `${port}` }),
  ...environment,
});

/** The unit names the release instead of `current`, so that a running server never loads files of another one. */
function serviceText({ use, params, decided }: Deployment): string {
  const release = releasePath(use, decided.release);
  return `${MARK}
[Unit]
Description=${use}
After=network-online.target${params.socket ? ` ${use}.socket\nRequires=${use}.socket` : ''}
Wants=network-online.target

[Service]
ExecStartPre=-+/usr/bin/touch ${rootOf(use)}/releases/.started-${decided.release}
ExecStart=/usr/bin/env ${execWords(params.command)}
WorkingDirectory=${release}
Environment=PATH=${searchPath(release)}
EnvironmentFile=-${environmentPath(use)}
SyslogIdentifier=${use}
User=${use}
Restart=always
RestartSec=2
KillMode=mixed
StateDirectory=${use}
StateDirectoryMode=0750
ProtectSystem=strict
InaccessiblePaths=-${sshDirectory(use)}
PrivateTmp=yes
NoNewPrivileges=yes
${params.raw}
[Install]
WantedBy=multi-user.target
`;
}

const socketText = ({ use, params: { port } }: Deployment): string => `[Socket]
ListenStream=${port}
ExecStartPost=/bin/sh -c 'echo ${port} >/run/${use}.socket-port'
`;

/** Returns the resources that switch a host to a release that is already there. */
export function serverResources(deployment: Deployment): readonly Declared[] {
  const { use, params, decided } = deployment;
  const keys = environmentOf(deployment);
  const environment =
    Object.keys(keys).length === 0 ? [] : [file(environmentPath(use), { format: 'equals', keys, mode: 0o600 })];
  const sockets = params.socket ? [unit(`${use}.socket`, { content: socketText(deployment) })] : [];
  const listening = [use, params.socket ? `${params.port}` : 'none'];
  const definition = unit(`${use}.service`, { content: serviceText(deployment) });
  const pruning = [rootOf(use), `${params.keep}`, decided.release];
  return [
    // Pruning follows the migration, which may fail, and precedes the switch, while `current` is the release to keep.
    command(`delete old releases of ${use}`, {
      argv: [PROGRAM, 'prune', ...pruning],
      unless: [PROGRAM, 'pruned', ...pruning],
    }),
    ...environment,
    ...sockets,
    definition,
    // systemd cannot open or close a socket under a running server.
    command(`stop ${use} if its socket has changed`, {
      argv: [PROGRAM, 'release', ...listening],
      unless: [PROGRAM, 'listens', ...listening],
    }),
    link(`${rootOf(use)}/current`, { target: releasePath(use, decided.release), requireTarget: true }),
    service(use, {
      enabled: true,
      running: true,
      restartOn: [...environment, ...sockets, definition],
    }),
    // Declared last, so that a removal closes it before it can start the server again.
    ...(params.socket ? [service(`${use}.socket`, { running: true, remove: 'always' })] : []),
  ];
}
