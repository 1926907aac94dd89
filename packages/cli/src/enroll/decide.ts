import type { HostRow, Output } from '@rolecall/protocol';

/** The state of a machine that should become the host `name`. */
export interface Situation {
  readonly name: string;
  /** The controller's record of that name. */
  readonly record: Pick<HostRow, 'linked' | 'revoked' | 'lastSeen'> | undefined;
  /** The machine's present enrollment. `isCopy` is true if its disk was cloned from an enrolled machine. */
  readonly enrollment:
    | (Output<'enroll.identify'> & { readonly controller: string; readonly isCopy: boolean })
    | undefined;
  /** The relay that was requested. A host keeps its route if there is none. */
  readonly relay?: string | undefined;
  readonly replace: boolean;
}

/** `repair` keeps the machine's identity, and reinstalls and starts its agent. */
export type Decision = { readonly action: 'enroll' | 'repair' | 'keep' } | { readonly refusal: string };

/** Decides what to do with a machine. An existing identity is replaced only on request. */
export function decide({ name, record, enrollment, replace, relay }: Situation): Decision {
  const own = enrollment?.isCopy === true ? undefined : enrollment;
  const ifReplacing = (reason: string): Decision => (replace ? { action: 'enroll' } : { refusal: reason });
  if (own?.host === name && !own.superseded && record?.revoked === false) {
    if (relay !== undefined && relay !== own.relay)
      return ifReplacing(`not enrolled through the relay ${relay}; to move it there, add --replace`);
    if (record.linked) return { action: 'keep' };
    return { action: replace ? 'enroll' : 'repair' };
  }
  if (record?.linked === true)
    return {
      refusal: `another machine is connected as ${name}; choose another name, or run: controller hosts revoke ${name}`,
    };
  if (record?.revoked === true) return ifReplacing(`${name} was revoked or removed; to enroll it again, add --replace`);
  // A restored or migrated VM looks like a copy.
  if (enrollment?.host === null)
    return ifReplacing(
      `enrolled with another controller (${enrollment.controller}); to move it here, which loses its rollbacks and regenerates any secrets that you have not copied, add --replace`,
    );
  if (own !== undefined && own.host !== name)
    return ifReplacing(`already enrolled as ${own.host}; to enroll it as ${name} instead, add --replace`);
  // A host that has never connected is left over from an interrupted enrollment.
  if (record !== undefined && record.lastSeen !== null)
    return ifReplacing(`an offline host is already named ${name}; if this machine replaces it, add --replace`);
  return { action: 'enroll' };
}
