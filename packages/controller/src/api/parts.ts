import type { ApiMethod, Sha256 } from '@rolecall/protocol';
import type { AgentFiles } from '../agents/enroll/agent-files.ts';
import type { AgentHub } from '../agents/hub/hub.ts';
import type { Admission } from '../agents/packs/admission.ts';
import type { RelayConnections } from '../agents/relays/connections.ts';
import type { Provider } from '../auth/oidc/provider.ts';
import type { GroupGrants } from '../auth/operators/groups.ts';
import type { Operators } from '../auth/operators/operators.ts';
import type { Sessions } from '../auth/operators/sessions.ts';
import type { Secrets } from '../auth/secrets/secrets.ts';
import type { Artifacts } from '../content/artifacts/artifacts.ts';
import type { Blobs } from '../content/blobs/blobs.ts';
import type { DownloadSlots } from '../content/blobs/download-slots.ts';
import type { Cluster } from '../contract/cluster.ts';
import type { Handlers } from '../contract/handler.ts';
import type { Services } from '../contract/services.ts';
import type { HostCa } from '../pki/ca/host-ca.ts';
import type { ServiceCa } from '../pki/ca/service-ca.ts';
import type { CertificateNotes } from '../pki/renewal/notes.ts';
import type { Renewals } from '../pki/renewal/renewals.ts';

/** Dependencies of the request handlers. */
export interface Parts extends Omit<Services, 'hub' | 'blobs' | 'secrets' | 'serviceCa'> {
  /** Both are undefined with SQLite. */
  readonly cluster: Cluster | undefined;
  readonly databaseUrl: string | undefined;
  readonly hub: AgentHub;
  readonly relays: RelayConnections;
  readonly blobs: Blobs;
  readonly artifacts: Artifacts;
  readonly secrets: Secrets;
  readonly serviceCa: ServiceCa;
  readonly hostCa: HostCa;
  readonly admission: Admission;
  /** Renews service certificates between applies. `notes` holds the certificate status that hosts report. */
  readonly renewals: Renewals;
  readonly notes: CertificateNotes;
  readonly operators: Operators;
  /** The OIDC provider for users who sign in without a token. */
  readonly provider: Provider | undefined;
  /** Returns the grants of each OIDC group. Empty if no provider is configured. */
  readonly groups: () => GroupGrants;
  /** Browser sessions. */
  readonly sessions: Sessions;
  /** Public URL of the web console, if it differs from `url`. */
  readonly pageUrl?: string | undefined;
  readonly version: string;
  /** Limits the number of concurrent downloads of large blobs. */
  readonly turns: DownloadSlots;
  /** Built once, in the background. The first enrollment waits for it. */
  readonly agentFiles: () => Promise<AgentFiles>;
  /** Returns the hashes of the blobs that any new host may download. */
  readonly published: () => Promise<ReadonlySet<Sha256>>;
}

export type AllHandlers = Handlers<ApiMethod>;
