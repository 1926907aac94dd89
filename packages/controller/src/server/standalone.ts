import type { HostName } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { sessionScript } from '../agents/enroll/script.ts';
import type { Parts } from '../api/parts.ts';
import { appliedEdges, forgetInstance } from '../store/applied/applied.ts';
import { commit } from '../store/core/commit.ts';
import { declareHost, findHost } from '../store/hosts/hosts.ts';
import { ownedOn, unappliedInstances } from '../store/instances/instance-owners.ts';

/** Lets the CLI start agents for `--ssh` and `--local`. */
export interface Standalone {
  /** Returns the script that runs an agent on a host, and the paths of the files that it may request, by hash. */
  session(): Promise<{ readonly script: string; readonly files: ReadonlyMap<string, string> }>;
  /** Returns the hosts that have resources of a site, even if it no longer declares them. */
  hostsWith(site: string): Promise<readonly string[]>;
  /** Whether any site has applied, or started to apply, a role to the host. */
  isInUse(host: HostName): Promise<boolean>;
  /** Makes runs stop waiting for a host. */
  abandon(host: HostName): void;
  /** Replaces a host's labels, even if it has never connected. */
  declare(host: HostName, labels: Readonly<Record<string, string>>): Promise<void>;
  /** Deletes the records of a host's roles, without changing the host. */
  forgetRoles(host: HostName): Promise<void>;
}

export function openStandalone({ database, hub, hostCa, agentFiles, standalone }: Parts): Standalone {
  // Stored facts may be months old. `gather` makes the agent resend them even if unchanged, so the CLI can wait.
  hub.listen({
    linked: (host) => void hub.send(host, { type: 'gather' }),
    unlinked: () => {},
    report: () => [],
    output: () => {},
  });
  return {
    async session() {
      const agent = await agentFiles();
      const files = new Map([agent.bundle, ...agent.runtimes].map(({ sha256, path }) => [sha256, path]));
      return { script: sessionScript(agent, hostCa.certificate), files };
    },
    isInUse: async (host) => (await ownedOn(database, host)).length > 0,
    abandon: (host) => void standalone?.abandoned.add(host),
    declare: async (host, labels) => void (await commit(database, declareHost(host, labels))),
    async forgetRoles(host) {
      for (const { site, instance } of await ownedOn(database, host))
        await commit(database, forgetInstance(site, instance));
    },
    async hostsWith(site) {
      const started = (await unappliedInstances(database, site)).map(({ instance }) => instance);
      const instances = [...(await appliedEdges(database, site)).keys(), ...started];
      return [...new Set(instances.map((instance) => partsOfInstance(instance).host))].filter(
        (host) => findHost(database, host)?.revoked === false,
      );
    },
  };
}
