import { collect } from '../agents/discovery.ts';
import type { Handler, Handlers } from '../contract/handler.ts';
import { refreshFailures, refreshListsCommand } from '../plan/patch/refresh-lists.ts';

const DISCOVERY_TIMEOUT_MS = 120_000;

/** API methods that run a fixed command and interpret its output. They need the same grant as `command.run`. */
export const inspectionHandlers = (run: Handler<'command.run'>): Handlers<'hosts.discover' | 'packages.refresh'> => ({
  'hosts.discover': async ({ host }, caller) => {
    const { hosts, gaps } = await collect(
      (input) => run(input, caller),
      `host = "${host}"`,
      DISCOVERY_TIMEOUT_MS,
      false,
    );
    // Both may reveal a secret.
    const findings = (hosts.get(host) ?? []).map(({ digest: _, diff: __, ...finding }) => finding);
    return { findings, gaps: gaps.map(({ reason }) => reason) };
  },
  'packages.refresh': async ({ where }, caller) => ({
    failed: await refreshFailures(run({ ...refreshListsCommand(), where }, caller)),
  }),
});
