import { type Recipe, refuse } from '@rolecall/roles';
import { configOf } from '../decide.ts';
import { params as serverParams } from '../params.ts';
import { DRILL_CLUSTER, drill as drillServer } from '../recipes.ts';
import type { Server } from '../settings.ts';
import type { Member } from './config.ts';
import type { Params } from './params.ts';
import type { Context } from './recipes.ts';

/** A drill restores the backup as a single server, because Patroni would join the live cluster through etcd. */
function asServer({ version, settings, restoring }: Params): Pick<Server, 'params' | 'decided'> {
  const { cluster: name, port, data } = DRILL_CLUSTER;
  return {
    params: serverParams.parse({ ...DRILL_CLUSTER, version, settings, restoring }),
    decided: {
      version,
      name,
      port,
      data,
      hbaFile: `${configOf({ version, name })}/pg_hba.conf`,
      isTuned: false,
      isReachable: false,
      hasRestartFile: false,
      isLost: false,
      isUnconfigured: false,
      isReplaced: false,
      mayBeEmpty: true,
      isNew: false,
      hasDefaults: true,
      isHalfRestored: false,
      upgradeFrom: null,
      warnings: [],
    },
  };
}

/** Returns a role function that calls `inDrill` during a drill, and `usually` otherwise. */
export const unlessDrill =
  <Result>(usually: (member: Member) => Result, inDrill: (server: Server) => NoInfer<Result>) =>
  (member: Member): Result =>
    member.backups?.recipe === 'drill' ? inDrill({ ...member, ...asServer(member.params) }) : usually(member);

export function drill(context: Context): Recipe {
  const { use, backups, params } = context;
  if (backups === undefined) refuse(`a drill of ${use} needs a \`repository\` in the site's \`backups\``);
  return drillServer({ ...context, ...asServer(params) });
}
