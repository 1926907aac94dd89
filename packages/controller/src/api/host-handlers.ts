import type { HostName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Handlers } from '../contract/handler.ts';
import type { Reach } from '../query/reach.ts';
import { viewHosts } from '../query/select.ts';
import { knownPaths } from '../store/fact-values/paths.ts';
import { packagesOf } from '../store/facts/packages.ts';
import { labelNames } from '../store/hosts/host-roles.ts';
import { findHost } from '../store/hosts/hosts.ts';
import { followHosts } from './hosts/follow.ts';
import { HostDetailsReader } from './hosts/show.ts';
import { timelineOf } from './hosts/timeline.ts';
import type { Parts } from './parts.ts';

/** API methods for following the host list and showing a host's details. */
export const hostHandlers = (
  parts: Parts,
): Handlers<'hosts.follow' | 'hosts.show' | 'hosts.timeline' | 'packages.get' | 'facts.paths'> => {
  const { database } = parts;
  const shown = new HostDetailsReader(parts);
  const assertHostExists = (host: HostName): void => {
    if (findHost(database, host) === undefined) throw noHost(host);
  };
  return {
    'hosts.follow': async function* (input, { signal, reach }) {
      // Errors suggest similar names and labels, so check the query against the caller's hosts first.
      if (reach !== undefined && input.where !== undefined) await parts.selectHosts(input.where, undefined, reach);
      yield* followHosts(parts, input, signal);
    },
    'hosts.show': async ({ host }) => {
      const found = await shown.show(host);
      if (found === undefined) throw noHost(host);
      return found;
    },
    'hosts.timeline': async (input, { access }) => {
      assertHostExists(input.host);
      return timelineOf(database, input, access);
    },
    'packages.get': async ({ host }) => {
      assertHostExists(host);
      return { packages: (await packagesOf(database, host)) ?? null };
    },
    'facts.paths': async (_, { reach }) => {
      const labels = reach === undefined ? labelNames(database) : await labelNamesWithin(parts, reach);
      return { paths: [...knownPaths, ...labels.map((name) => `label.${name}`)] };
    },
  };
};

async function labelNamesWithin({ database, hub }: Parts, reach: Reach): Promise<readonly string[]> {
  const views = (await viewHosts(database, hub.isLinked)).filter(({ host }) => reach.has(host.name));
  const used = new Set(views.flatMap(({ labels }) => Object.keys(labels)));
  return labelNames(database).filter((name) => used.has(name));
}

export const noHost = (host: string): ControllerError =>
  new ControllerError('not_found', `unknown host ${host}`, { hint: 'list hosts with: controller hosts' });
