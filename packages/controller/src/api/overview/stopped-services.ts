import type { Answer } from '@rolecall/protocol';
import type { StoppedService } from '@rolecall/protocol/api/overview';
import { askHost } from '../../agents/hub/ask-host.ts';
import type { Services } from '../../contract/services.ts';
import type { Reach } from '../../query/reach.ts';
import { commit } from '../../store/core/commit.ts';
import { findHost } from '../../store/hosts/hosts.ts';
import { stoppedServices } from '../../store/records.ts';

/** Whether the unit runs again, or an operator has masked or removed it. */
function isResolved(answer: Answer | undefined): boolean {
  if (answer?.is !== 'value') return answer?.is === 'absent';
  const { active, enabled } = answer.value as { readonly active?: string; readonly enabled?: string };
  return active === 'active' || enabled?.startsWith('masked') === true;
}

/** Queries the hosts on which runs have stopped services. Returns the services that may still be down, and forgets the rest. */
export async function checkStoppedServices(
  services: Pick<Services, 'database' | 'hub' | 'secrets'>,
  reach: Reach | undefined,
): Promise<StoppedService[]> {
  const { database } = services;
  const records = (await stoppedServices.list(database)).filter(({ host }) => reach?.has(host) ?? true);
  const checks = records.map(async ({ name, ...service }) => {
    const isGone = findHost(database, service.host)?.revoked !== false;
    const [answer] = isGone ? [] : await askHost(services, service.host, [{ ask: 'unit', name: service.unit }]);
    if (isGone || isResolved(answer)) {
      await commit(database, stoppedServices.drop(name));
      return [];
    }
    return answer?.is === 'value' ? service : { ...service, unknown: answer?.reason ?? 'the host did not respond' };
  });
  return (await Promise.all(checks)).flat();
}
