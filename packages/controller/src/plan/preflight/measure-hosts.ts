import type { HostName, Measured, MeasuredHost, SiteDocument } from '@rolecall/protocol';
import type { Services } from '../../contract/services.ts';
import { appliedOf } from '../../store/applied/applied.ts';
import { modeOf } from '../../store/applied/site-modes.ts';
import { sharedFactsOf } from '../../store/facts/facts.ts';
import { findHost } from '../../store/hosts/hosts.ts';
import { mapWithConcurrency } from '../map-with-concurrency.ts';
import { measureCertificates } from './measure-certificates.ts';
import { measureSecrets } from './measure-secrets.ts';

/** Collects the measurements that are available without querying any host. */
export async function measureStored(services: Services, site: SiteDocument): Promise<Measured> {
  const { database } = services;
  const hosts = await mapWithConcurrency(
    Object.keys(site.hosts) as HostName[],
    async (host) => [host, await storedHost(services, host)] as const,
  );
  return {
    schema: 'rolecall/measured/1',
    at: Date.now(),
    hosts: Object.fromEntries(hosts),
    reached: [],
    secrets: measureSecrets(services.secrets, site),
    certificates: measureCertificates(services.secrets, site.wants?.certificates ?? {}),
    applied: { mode: await modeOf(database, site.name), instances: [...(await appliedOf(database, site.name)).keys()] },
  };
}

async function storedHost({ database, hub }: Services, name: HostName): Promise<MeasuredHost> {
  const host = findHost(database, name);
  const enrolled = host !== undefined && !host.revoked;
  return {
    enrolled,
    linked: enrolled && hub.isLinked(name),
    address: host?.address ?? null,
    labels: { ...host?.labels },
    facts: enrolled ? ((await sharedFactsOf(database, name)) ?? null) : null,
  };
}
