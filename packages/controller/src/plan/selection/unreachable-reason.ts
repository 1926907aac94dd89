import type { Fault, HostName } from '@rolecall/protocol';
import type { Services } from '../../contract/services.ts';
import { findHost } from '../../store/hosts/hosts.ts';

/** Explains why there are no facts to plan a host with. */
export function unreachableReason({ database, standalone }: Services, host: HostName): Fault {
  const record = findHost(database, host);
  const enroll = `controller enroll --host ${host}`;
  if (standalone) return { code: 'not_enrolled', message: `this command did not connect to ${host}` };
  if (record === undefined)
    return { code: 'not_enrolled', message: `${host} was never enrolled`, hint: `enroll it with: ${enroll}` };
  if (record.revoked) {
    const hint = `remove it from the site, or enroll it again: ${enroll}`;
    return { code: 'revoked', message: `${host} was revoked or removed`, hint };
  }
  return {
    code: 'never_seen',
    message: `${host} is enrolled, but has not reported any facts yet`,
    hint: "check the agent's log: journalctl -u rolecall-agent",
  };
}
