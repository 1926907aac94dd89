import type { HostName } from '@rolecall/protocol';
import { cloneProblem } from '@rolecall/protocol/clone-text';
import type { Hub } from './hub.ts';

/** Explains why a host is unavailable. `subject` is how the message refers to the host if it is simply offline. */
export function whyOffline(
  hub: Pick<Hub, 'clonesOf' | 'isOutOfScope'>,
  host: HostName,
  subject: string = host,
): string {
  if (hub.isOutOfScope?.(host)) return `${subject} is outside the operator's scope`;
  const clones = hub.clonesOf?.(host);
  return clones === undefined ? `${subject} is offline` : cloneProblem(host, clones);
}
