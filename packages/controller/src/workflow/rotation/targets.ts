import {
  type InstanceId,
  type Json,
  OutputReference,
  partsOfInstance,
  type RoleDocument,
  type SecretName,
  type SiteDocument,
  secretMarker,
  secretsIn,
  type UseDocument,
  type UseName,
} from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { isCluster } from '../../plan/decisions/decide.ts';
import { formsCluster } from '../../plan/graph/forms-cluster.ts';
import type { SourceApply } from '../../plan/history/site-version.ts';
import { isOfDrill } from '../../plan/recipe/drill.ts';
import { secretsOfCatalog } from '../../plan/secrets/catalog-secrets.ts';
import { rotatableSecrets } from '../../plan/secrets/rotation.ts';
import { type AppliedState, sitesOnHosts } from '../../store/applied/applied-state.ts';
import { findHost } from '../../store/hosts/hosts.ts';
import { partialWrites } from '../../store/instances/partial-writes.ts';
import { latestVersion, liveInstances } from '../applied-version.ts';
import type { WorkflowDeps } from '../deps.ts';

/** The part of one site that a rotation applies. */
export interface Target {
  readonly version: SourceApply;
  readonly document: SiteDocument;
  /** The uses that can accept two values. */
  readonly servers: readonly UseDocument[];
  readonly clients: readonly UseName[];
  readonly instances: readonly InstanceId[];
}

export const cannotRotate = (message: string): ControllerError => new ControllerError('cannot_rotate', message);

/** Returns the instances that have the secret on their hosts, with the version that each has. */
export async function holdersOf(
  deps: WorkflowDeps,
  site: string,
  name: SecretName,
): Promise<readonly (AppliedState & { readonly secretVersion: number })[]> {
  const holders = [];
  for (const state of await liveInstances(deps, site)) {
    const held = (await secretsOfCatalog(deps, state.catalog)).find((secret) => secret.name === name);
    if (held !== undefined) holders.push({ ...state, secretVersion: held.version });
  }
  return holders;
}

/** A failed apply may have started a client that no applied version knows about. */
export async function refuseHalfApplied(deps: WorkflowDeps, name: SecretName): Promise<void> {
  for (const site of await sitesOnHosts(deps.database)) {
    for (const { instance, catalog } of await partialWrites(deps.database, site)) {
      const isLive = findHost(deps.database, partsOfInstance(instance).host)?.revoked === false;
      if (isLive && catalog !== null && (await secretsOfCatalog(deps, catalog)).some((secret) => secret.name === name))
        throw cannotRotate(`the last apply of ${instance} did not finish. Apply the site ${site} first`);
    }
  }
}

const roleOf = ({ roles }: SiteDocument, { role }: UseDocument) => roles.find(({ name }) => name === role);

export const rotationOfUse = (site: SiteDocument, use: UseDocument): RoleDocument['rotation'] =>
  roleOf(site, use)?.rotation;

export function refuseExternal({ externalSecrets }: WorkflowDeps, name: SecretName): void {
  if (externalSecrets?.has(name))
    throw cannotRotate(`${name} comes from an external store. Change it there, and apply`);
}

function usesOutput(value: Json, use: UseName, output: string | undefined): boolean {
  if (typeof value !== 'object' || value === null || output === undefined) return false;
  const reference = OutputReference.safeParse(value).data?.$output;
  if (reference === undefined) return Object.values(value).some((inner) => usesOutput(inner, use, output));
  return reference.use === use && reference.path[0] === output;
}

const usesLoginOf = (site: SiteDocument, client: UseDocument | undefined, server: UseDocument): boolean =>
  usesOutput(client?.params ?? null, server.use, rotationOfUse(site, server)?.loginOutput);

/** Finds everything that has the secret, in all sites. Sites with servers come first. */
export async function targetsOf(deps: WorkflowDeps, name: SecretName): Promise<readonly Target[]> {
  const targets: Target[] = [];
  for (const site of await sitesOnHosts(deps.database)) {
    const holders = isOfDrill(site) ? [] : await holdersOf(deps, site, name);
    if (holders.length === 0) continue;
    const version = await latestVersion(deps, site, holders);
    const document = await deps.planning.evaluatorOf(version.bundle).ask({ call: 'site' });
    const holding = new Set(holders.map(({ instance }) => partsOfInstance(instance).use));
    const servers = document.uses.filter((use) => rotatableSecrets(roleOf(document, use), use).includes(name));
    // A role may pass the secret only to its jobs.
    const naming = document.uses.filter(({ params }) => secretsIn(JSON.stringify(params)).includes(name));
    const all = new Set([...holding, ...naming.map(({ use }) => use)]);
    const clients = [...all].filter((use) => !servers.some((server) => server.use === use));
    targets.push({ version, document, servers, clients, instances: holders.map(({ instance }) => instance) });
  }
  return targets.sort((a, b) => b.servers.length - a.servers.length);
}

/** Refuses a secret that may also be an encryption key, or the password of a server that accepts only one. */
function refuseOtherPurposes(name: SecretName, { document, servers, clients }: Target): void {
  for (const use of document.uses) {
    const role = roleOf(document, use);
    if (role === undefined) continue;
    const mentions = JSON.stringify(use.params).split(secretMarker(name)).length - 1;
    if (servers.includes(use) && mentions > rotatableSecrets(role, use).filter((other) => other === name).length)
      throw cannotRotate(
        `${use.use} also has ${name} in a parameter that cannot be rotated. Give that parameter its own secret`,
      );
    const hasData = role.storesData || (isCluster({ role }) && formsCluster({ role }));
    if (clients.includes(use.use) && hasData && role.rotation === undefined)
      throw cannotRotate(
        `${use.use} stores data, which may depend on ${name}. Give it its own secret. If it only logs in with it, add \`rotation: { secrets: [] }\` to its role`,
      );
  }
}

/** Refuses a rotation that would lock out a client, or replace a value that nothing can accept twice, such as a key. */
export function checkTargets(name: SecretName, targets: readonly Target[]): void {
  if (targets.every(({ servers }) => servers.length === 0))
    throw cannotRotate(
      `no applied role can accept two values of ${name}. Replace it with controller secrets set, and apply`,
    );
  for (const target of targets) refuseOtherPurposes(name, target);
  for (const { document, servers } of targets) {
    for (const server of servers) {
      const output = rotationOfUse(document, server)?.loginOutput;
      if (output === undefined) continue;
      const [fixed] = targets.flatMap((target) =>
        target.clients.filter(
          (client) =>
            target.document !== document ||
            !usesLoginOf(
              document,
              document.uses.find(({ use }) => use === client),
              server,
            ),
        ),
      );
      if (fixed !== undefined)
        throw cannotRotate(
          `${fixed} would be locked out, because the user name changes during the rotation. It must take the name from \`cluster.${output}\` of ${server.use} in the site ${document.name}`,
        );
    }
  }
}

const UNDECLARED_CLIENTS = 'clients that no site declares lose access, and cannot always be detected';

/** Names the clients that may be locked out. If clients log in under another name, roles grant it only the declared access. */
export function lockoutWarning(targets: readonly Target[]): DiagnosticText {
  const movesClients = targets.some(
    ({ document, servers, clients }) =>
      clients.length > 0 && servers.some((use) => rotationOfUse(document, use)?.loginOutput),
  );
  const moved =
    '. The others move to a temporary account, without any pg_hba.conf lines or MariaDB privileges that were added by hand';
  return diagnostic('clients_may_lose_access', `${UNDECLARED_CLIENTS}${movesClients ? moved : ''}`);
}
