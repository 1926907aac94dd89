import type { HostName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Services } from '../../contract/services.ts';
import { whyOffline } from '../../contract/why-offline.ts';
import { findHost } from '../../store/hosts/hosts.ts';

/**
 * Checks that a host that a recipe adds is enrolled and connected. `part` describes its purpose in the error message.
 * @throws ControllerError `not_enrolled` or `away`
 */
export function refuseAbsent({ database, hub }: Services, host: HostName, part: string): void {
  const known = findHost(database, host);
  if (known === undefined || known.revoked) {
    throw new ControllerError('not_enrolled', `${host} was never enrolled`, {
      hint: `enroll it with: controller enroll --host ${host}`,
    });
  }
  if (!hub.isLinked(host)) throw new ControllerError('away', `${whyOffline(hub, host)}, but it ${part}`);
}
