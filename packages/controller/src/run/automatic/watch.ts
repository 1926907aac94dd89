import type { Handlers } from '../../contract/handler.ts';
import { repeat } from '../../repeat.ts';
import type { Notify } from '../notify/notify.ts';
import { Automation } from './automation.ts';
import type { AutomaticDeps } from './deps.ts';

const EVERY_MS = 10_000;

export interface HostWatch {
  readonly handlers: Handlers<'hosts.expire'>;
  stop(): Promise<void>;
}

/** Looks for hosts that have come or gone, until it is stopped. */
export function watchHosts(
  deps: Pick<AutomaticDeps, 'planning' | 'methods' | 'checkDrift'>,
  notify: Notify,
): HostWatch {
  const stopping = new AbortController();
  const { signal } = stopping;
  const automation = new Automation({ ...deps, signal }, notify);
  const { log, seams } = deps.planning.services;
  const onError = (err: unknown) => log.error({ err }, 'Could not check for new and expired hosts');
  const stopLoop = (seams?.repeat ?? repeat)(EVERY_MS, () => automation.pass(), onError, { pausesFirst: true });
  return {
    handlers: { 'hosts.expire': ({ hosts }, { operator }) => automation.confirmExpiry(hosts, operator) },
    stop: () => {
      stopping.abort();
      return stopLoop();
    },
  };
}
