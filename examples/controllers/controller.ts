import { artifact, ask, defineRole, directory, file, link, pkg, secretParam, service, unit, z } from '@rolecall/roles';

const HOME = '/opt/rolecall-controller';
const PROGRAM = `${HOME}/current/usr/lib/rolecall/bin/controller`;
const DATA = '/var/lib/rolecall-controller';
const PORT = 7443;

const unitText = (address: string, database: string): string => `[Unit]
Description=Rolecall controller
Wants=network-online.target
After=network-online.target
StartLimitIntervalSec=0

[Service]
Type=exec
EnvironmentFile=/etc/rolecall-controller.env
Environment=XDG_CACHE_HOME=/var/cache
ExecStart=${PROGRAM} serve --advertise ${address} --database ${database}
Restart=always
RestartSec=5
KillMode=mixed
UMask=0077
NoNewPrivileges=yes
PrivateTmp=yes
ProtectSystem=strict
ReadWritePaths=${DATA}
CacheDirectory=rolecall

[Install]
WantedBy=multi-user.target
`;

/** Runs a controller from the files of the Debian package. Changes restart one controller at a time. */
export const controller = defineRole({
  name: 'controller',
  params: z.object({
    sha256: z.string(),
    databaseAddress: z.string(),
    password: secretParam(),
    secretsKey: secretParam(),
  }),
  cluster: { maxUnavailable: 1 },
  resources: ({ params: { sha256, databaseAddress, password, secretsKey }, host }) => {
    const database = `postgres://rolecall@${databaseAddress}/rolecall?sslmode=require`;
    const inputs = [
      artifact(HOME, { version: sha256.slice(0, 12), sha256, format: 'deb' }),
      file(`${DATA}/secrets.key`, { content: `${secretsKey}\n`, mode: 0o600, remove: 'keep' }),
      file('/etc/rolecall-controller.env', { content: `PGPASSWORD=${password}\n`, mode: 0o600 }),
      unit('rolecall-controller.service', { content: unitText(host.address, database) }),
    ];
    return [
      pkg('libatomic1'),
      directory(DATA, { mode: 0o700, remove: 'keep' }),
      ...inputs,
      link('/usr/local/bin/controller', { target: PROGRAM }),
      service('rolecall-controller', { enabled: true, running: true, restartOn: inputs }),
    ];
  },
  // A controller listens only after it has checked the database and its key.
  probe: () => ask.tcp(PORT),
});
