import { byFamily, type Declared, service } from '@rolecall/roles';
import { configOf } from './decide.ts';
import { packageResources } from './packages.ts';
import { PROGRAM_TEXT, RHEL_PROGRAM_TEXT } from './program.ts';
import { hasBackups } from './repository/program.ts';
import { includeDirectory, rhelPackages } from './rhel.ts';
import type { Server } from './settings.ts';

/** Describes how a family of distributions packages the server. */
interface Layout {
  readonly bin: string;
  readonly config: string;
  readonly unit: string;
  readonly program: string;
  readonly packages: readonly Declared[];
  /** Resources that prepare the cluster for the role's settings. */
  readonly setup: readonly Declared[];
  services(options: Parameters<typeof service>[1]): readonly Declared[];
}

function debian({ params, decided, backups }: Server): Layout {
  const unit = `postgresql@${decided.version}-${decided.name}`;
  return {
    bin: `/usr/lib/postgresql/${decided.upgradeFrom?.version ?? decided.version}/bin`,
    config: configOf(decided),
    unit,
    program: PROGRAM_TEXT,
    packages: packageResources(decided.version, hasBackups({ params, backups }), decided.hasDefaults),
    setup: [],
    services: (options) => [
      service('postgresql', { enabled: true, remove: 'keep' }),
      service(unit, { running: true, ...options }),
    ],
  };
}

const rhel = ({ host, params, decided }: Server): Layout => ({
  bin: '/usr/bin',
  config: decided.data,
  unit: 'postgresql',
  program: RHEL_PROGRAM_TEXT,
  packages: rhelPackages(host, params, decided.port),
  setup: includeDirectory(),
  services: (options) => [service('postgresql', { enabled: true, running: true, ...options })],
});

export const layoutOf = (server: Server): Layout => byFamily(server.host, { debian, rhel })(server);
