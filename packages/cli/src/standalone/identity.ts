import { HostFailure } from '../ssh/host-failure.ts';

/** The state of a machine that should act as the host `name`. */
export interface Situation {
  readonly name: string;
  /** The state directory. */
  readonly data: string;
  /** Whether the state has roles on a host of that name. */
  readonly isInUse: boolean;
  /** Whether the state has a certificate for that name that is unrevoked, and will outlast the command. */
  readonly isCertified: boolean;
  readonly isRevoked: boolean;
  /** The identity on the machine. `host` is null if another state issued it. */
  readonly identity:
    | { readonly host: string | null; readonly superseded: boolean; readonly isCopy: boolean }
    | undefined;
  readonly replace: boolean;
}

/**
 * `keep` uses the machine's identity. `renew` replaces it but keeps the sealing key, which decrypts the host's snapshots
 * for rollbacks. `enroll` starts with new keys.
 */
export type IdentityAction = 'keep' | 'renew' | 'enroll';

/** The machine may differ from the host in the state. */
export class IdentityConflict extends HostFailure {}

/** @throws IdentityConflict unless `replace` is set */
export function identityAction(situation: Situation): IdentityAction {
  const { name, identity, isCertified, replace } = situation;
  const conflict = conflictOf(situation);
  if (conflict !== undefined && !replace) throw new IdentityConflict(`${conflict}, run apply with --replace ${name}`);
  if (identity === undefined) return 'enroll';
  // A copy must not share a key with the host that it was copied from.
  if (identity.host !== name) return identity.isCopy ? 'enroll' : 'renew';
  return isCertified && !identity.superseded && !identity.isCopy ? 'keep' : 'renew';
}

function conflictOf({ name, data, identity, isInUse, isRevoked }: Situation): string | undefined {
  if (identity?.host === null)
    return `this host is managed from another state directory than ${data}; select that with the global option --data. To take it over, which generates new secrets and loses its history`;
  if (identity !== undefined && identity.host !== name)
    return `this machine is ${identity.isCopy ? 'a copy of' : 'already managed as'} ${identity.host}. To manage it as ${name}`;
  if (!isInUse) return undefined;
  if (identity === undefined || identity.superseded)
    return `${data} already manages another machine as ${name}; give each environment its own directory with the global option --data. If this machine replaces it`;
  if (identity.isCopy) return `this machine is a copy or a restore of ${name}. If it replaces the original`;
  return isRevoked ? `${name} was revoked. To manage it again` : undefined;
}
