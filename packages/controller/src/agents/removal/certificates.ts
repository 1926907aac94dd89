import { X509Certificate } from 'node:crypto';
import type { CatalogResource, Deadline } from '@rolecall/protocol';
import { resourceId } from '@rolecall/protocol/id-parts';
import type { CertificateParams } from '@rolecall/resources/certificate';
import { unitName } from '@rolecall/resources/unit-name';
import { z } from 'zod';
import type { AppliedCatalog } from './applied.ts';
import { lastLine, type Removal } from './context.ts';

export const AGENT_COMMAND = ['/opt/rolecall/current/node', '/opt/rolecall/current/agent.cjs', 'certificate'];

/** The output of `agent certificate users`. */
const Users = z.object({
  ports: z.array(z.object({ port: z.int(), expiresAt: z.number().min(0).max(8.64e15).nullable() })),
  running: z.array(z.object({ unit: z.string(), isOlder: z.boolean() })),
});

/** A service that is told when a certificate changes. Without `reload`, it has to be restarted. */
export interface Watcher {
  readonly unit: string;
  readonly reload: readonly string[] | undefined;
}

export interface DeclaredCertificate {
  readonly params: CertificateParams;
  readonly catalog: AppliedCatalog;
  readonly watchers: readonly Watcher[];
}

/** A declared certificate, as found on the host. */
export interface FoundCertificate extends DeclaredCertificate {
  /** The certificates in its file. Empty if that cannot be read. */
  readonly chain: readonly X509Certificate[];
  /** The reason, if the agent cannot tell. */
  readonly users: z.infer<typeof Users> | string;
}

export const OLD_AGENT = 'the agent is too old';

function watcherOf({ kind, key, params }: CatalogResource, id: string): readonly Watcher[] {
  const watches = (ids: unknown): boolean => kind === 'service' && Array.isArray(ids) && ids.includes(id);
  const unit = unitName(key);
  if (watches(params.restartOn)) return [{ unit, reload: undefined }];
  const reload = (params.reloadCommand as readonly string[] | undefined) ?? ['systemctl', 'reload', '--', unit];
  return watches(params.reloadOn) ? [{ unit, reload }] : [];
}

/** Returns each certificate once, with its watchers in all catalogs. */
export function declaredCertificates(catalogs: readonly AppliedCatalog[]): readonly DeclaredCertificate[] {
  const all = catalogs.flatMap(({ resources }) => resources);
  const byPath = new Map<string, DeclaredCertificate>();
  for (const catalog of catalogs)
    for (const { kind, key, params } of catalog.resources) {
      if (kind !== 'certificate' || byPath.has(key)) continue;
      const found = all.flatMap((resource) => watcherOf(resource, resourceId(kind, key)));
      const watchers = found.filter(({ unit }, index) => found.findIndex((other) => other.unit === unit) === index);
      byPath.set(key, { params: params as unknown as CertificateParams, catalog, watchers });
    }
  return [...byPath.values()];
}

export function parseChain(text: string): readonly X509Certificate[] {
  try {
    const blocks = text.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
    return blocks.map((block) => new X509Certificate(block));
  } catch {
    return [];
  }
}

export async function inspectCertificate({ exec }: Removal, declared: DeclaredCertificate): Promise<FoundCertificate> {
  const { path, ports = [] } = declared.params;
  // The controller stores command output, so a key in the same file must not be printed.
  const file = await exec(['sed', '-n', '/^-----BEGIN CERTIFICATE-----/,/^-----END CERTIFICATE-----/p', path]);
  const request = { path, ports, units: declared.watchers.map(({ unit }) => unit) };
  const { ok, stdout, stderr } = await exec([...AGENT_COMMAND, 'users', JSON.stringify(request)]);
  const reason = stderr.startsWith('unknown agent command') ? OLD_AGENT : lastLine(stderr);
  return { ...declared, chain: parseChain(file.stdout), users: ok ? Users.parse(JSON.parse(stdout)) : reason };
}

/** Returns when the first of these certificates, or the controller's CA that signed them, expires. */
export function expiryOf({ serviceCa }: Removal, chain: readonly X509Certificate[]): number {
  const issuers = serviceCa.generations
    .map(({ certificate }) => new X509Certificate(certificate))
    .filter(({ publicKey }) => chain[0]?.verify(publicKey));
  return Math.min(...[...chain, ...issuers].map(({ validToDate }) => validToDate.getTime()));
}

const RESTART = 'one host at a time';

/** Returns the ports that present a certificate that expires before the one in the file, or that cannot be checked. */
export const laggingPorts = ({ chain: [leaf], users }: FoundCertificate) =>
  typeof users === 'string' ? [] : users.ports.filter(({ expiresAt }) => (expiresAt ?? 0) < Number(leaf?.validToDate));

/** @param before The state before the certificate was reissued, which tells what the services have loaded. */
export function deadlinesOf(removal: Removal, found: FoundCertificate, before?: FoundCertificate): readonly Deadline[] {
  const { params, chain, users, watchers } = found;
  const { path } = params;
  if (chain.length === 0) return [{ at: null, what: `${path} is missing or is no certificate` }];
  const own = { at: expiryOf(removal, chain), what: `${path} expires, and nothing renews it` };
  if (typeof users === 'string')
    return [own, { at: null, what: `services may still use an earlier ${path} (not checked: ${users})` }];
  const ports = laggingPorts(found).map(({ port, expiresAt: at }) => ({
    at,
    what:
      at === null
        ? `the certificate on port ${port} could not be read: check that its service runs with ${path}`
        : `port ${port} still presents an earlier ${path}: restart its service before then, ${RESTART}`,
  }));
  const earlier = before === undefined ? null : expiryOf(removal, before.chain);
  const restarts = watchers
    .filter(({ unit, reload }) => reload === undefined && predates(found, unit))
    .map(({ unit }) => ({
      at: before === undefined || predates(before, unit) ? null : earlier,
      what: `${unit} still uses an earlier ${path}: restart it before that expires, ${RESTART}`,
    }));
  return [own, ...ports, ...restarts, ...(before === undefined ? [] : ifUnwatched(found, earlier))];
}

function ifUnwatched({ params: { path, ports = [] }, watchers }: DeclaredCertificate, at: number | null): Deadline[] {
  const what = `the earlier ${path} expires: restart any program that reads it only at its start, ${RESTART}`;
  return watchers.length + ports.length === 0 ? [{ at, what }] : [];
}

/** Returns the restarts that will be needed once a certificate is reissued. */
export function expectedRestarts(removal: Removal, found: FoundCertificate): readonly Deadline[] {
  const at = expiryOf(removal, found.chain);
  const restarts = found.watchers
    .filter(({ reload }) => reload === undefined)
    .map(({ unit }) => ({
      at: predates(found, unit) ? null : at,
      what: `${unit} cannot reload ${found.params.path}: restart it before the earlier one expires, ${RESTART}`,
    }));
  return [...restarts, ...ifUnwatched(found, at)];
}

const predates = ({ users }: FoundCertificate, unit: string): boolean =>
  typeof users === 'string' || users.running.some((running) => running.unit === unit && running.isOlder);
