import type { HostName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { AdHocCommands } from '../agents/commands/ad-hoc-commands.ts';
import { execOn, notRemoved } from '../agents/removal/context.ts';
import { extendCertificates, previewRemoval } from '../agents/removal/removal.ts';
import type { AgentUpgrades } from '../agents/upgrade/upgrades.ts';
import type { Handlers } from '../contract/handler.ts';
import { Mutex } from '../mutex.ts';
import { checkPath } from '../query/check-paths.ts';
import { mentionedPaths, mentionedValues } from '../query/mentioned.ts';
import { classifyHosts, isIncomplete, loadPaths, selected, selectHosts, viewHosts } from '../query/select.ts';
import { commandInBatches } from '../run/rollout/ad-hoc.ts';
import { recordAuditEntry } from '../store/access/audit.ts';
import { commit } from '../store/core/commit.ts';
import { detailsOf } from '../store/facts/details.ts';
import { factsOf } from '../store/facts/facts.ts';
import { findHost, revokeHost, setLabels } from '../store/hosts/hosts.ts';
import { noHost } from './host-handlers.ts';
import { ROW_PATHS, rowBuilder } from './hosts/row.ts';
import type { Parts } from './parts.ts';

/** API methods for hosts, their facts and ad hoc commands. */
export const fleetHandlers = (
  parts: Parts,
  commands: AdHocCommands,
  upgrades: AgentUpgrades,
): Handlers<
  | 'hosts.list'
  | 'hosts.revoke'
  | 'hosts.label'
  | 'hosts.upgrade'
  | 'hosts.remove'
  | 'facts.get'
  | 'query'
  | 'command.run'
> => {
  const { database, hub } = parts;
  const labelling = new Mutex();
  return {
    'hosts.list': async ({ where }, { reach }) => {
      const views =
        where === undefined
          ? (await viewHosts(database, hub.isLinked)).filter(({ host }) => reach?.has(host.name) ?? true)
          : await selectHosts(database, hub.isLinked, where, undefined, reach);
      await loadPaths(views, ROW_PATHS);
      return views.map(await rowBuilder(parts));
    },
    'hosts.revoke': async ({ host }, { operator }) => ({
      revoked: await revoke(parts, host, 'hosts.revoke', operator),
    }),
    'hosts.remove': async ({ host, dryRun, certificateDays }, caller) => {
      const known = findHost(database, host);
      if (known === undefined) throw noHost(host);
      if (known.revoked)
        throw notRemoved(host, 'it is already removed or revoked', 'if it still has an agent, enroll it again first');
      const removal = { ...parts, host, operator: caller.operator, exec: execOn(commands, host, caller) };
      if (dryRun === true) return { host, report: await previewRemoval(removal, certificateDays) };
      const report = certificateDays === undefined ? undefined : await extendCertificates(removal, certificateDays);
      await upgrades.remove(host, caller);
      await revoke(parts, host, 'hosts.remove', caller.operator);
      return { host, ...(report && { report }) };
    },
    'hosts.label': ({ host, set, remove }, { operator }) =>
      labelling.run(async () => {
        const known = findHost(database, host);
        if (known === undefined) throw noHost(host);
        const kept = Object.entries({ ...known.labels, ...set }).filter(([key]) => !remove.includes(key));
        const labels = Object.fromEntries(kept);
        const subject = `${host} ${[...Object.keys(set), ...remove].join(' ')}`;
        await commit(database, recordAuditEntry({ operator, verb: 'hosts.label', subject }), setLabels(host, labels));
        return { labels };
      }),
    'hosts.upgrade': (input, caller) => upgrades.run(input, caller),
    'facts.get': async ({ host }) => {
      if (findHost(database, host) === undefined) throw noHost(host);
      const stored = await factsOf(database, host);
      if (stored !== undefined)
        return { host, at: stored.at, facts: { ...(await detailsOf(database, host)), ...stored.facts } };
      throw new ControllerError('no_facts', `${host} has not reported any facts yet`);
    },
    query: async ({ where, select, withUnknown, withMentioned }, { reach }) => {
      for (const path of select) checkPath(path);
      const { fitting, unknown } = withUnknown
        ? await classifyHosts(database, hub.isLinked, where, reach)
        : { fitting: await selectHosts(database, hub.isLinked, where, undefined, reach), unknown: [] };
      const mentioned = withMentioned ? mentionedPaths(where) : [];
      await loadPaths(fitting, [...select, ...mentioned]);
      return [
        ...fitting.map((view) => {
          const values = Object.fromEntries(select.map((path) => [path, selected(view, path)]));
          const incomplete = withUnknown ? select.filter((path) => isIncomplete(view, path)) : [];
          return {
            host: view.host.name,
            values: { ...mentionedValues(view, mentioned), ...values },
            ...(incomplete.length === 0 ? {} : { incomplete }),
          };
        }),
        ...unknown.map((host) => ({ host, values: {}, unknown: true as const })),
      ];
    },
    'command.run': (input, caller) => {
      const { rollout: options } = input;
      if (options === undefined) return commands.run(input, caller);
      const rollout = { services: parts, options, signal: caller.signal };
      return commands.run(input, caller, (hosts, runOn) => commandInBatches({ ...rollout, runOn }, hosts));
    },
  };
};

/** Revokes and disconnects a host, auditing it under `verb`. Returns false if the host was already revoked. */
async function revoke({ database, hub }: Parts, host: HostName, verb: string, operator: string): Promise<boolean> {
  if (findHost(database, host) === undefined) throw noHost(host);
  const [, revoked] = await commit(database, recordAuditEntry({ operator, verb, subject: host }), revokeHost(host));
  hub.drop(host, 'the host was revoked');
  return revoked;
}
