import type { HostName } from '@rolecall/protocol';
import { cloneProblem } from '@rolecall/protocol/clone-text';
import type { Hub } from './hub.ts';

/** Explains why a host gets no work. `subject` is how the sentence refers to an ordinary offline host. */
export function whyOffline(hub: Pick<Hub, 'clonesOf'>, host: HostName, subject: string = host): string {
  const clones = hub.clonesOf?.(host);
  return clones === undefined ? `${subject} is not linked` : cloneProblem(host, clones);
}
