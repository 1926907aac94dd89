import type { AssignmentId, HostName, RunId, Sha256, SiteDocument } from '@rolecall/protocol';
import type { Logger } from 'pino';
import type { Audit } from '../audit/audit.ts';
import type { ServiceCa } from '../ca/service-ca.ts';
import type { Reach } from '../query/reach.ts';
import type { Labelling } from '../query/select.ts';
import type { Database } from '../store/database.ts';
import type { Caller, Handlers, RunVerb } from './handler.ts';
import type { BlobGrants, Hub, SecretSealer } from './hub.ts';
import type { SiteScope } from './site-scope.ts';
import type { UnapprovedPlan } from './unapproved.ts';

/** What a controller lends to those who drive its runs. */
export interface Services {
  /** The data folder. */
  readonly data: string;
  /** Where hosts and operators reach this controller. */
  readonly url: string;
  readonly database: Database;
  readonly hub: Hub;
  readonly blobs: BlobGrants;
  readonly secrets: SecretSealer;
  /** The certificates that services are trusted by. */
  readonly serviceCa: Pick<ServiceCa, 'bundle'>;
  /** Set while the site of a limited operator is evaluated. */
  readonly scope?: SiteScope;
  readonly audit: Audit;
  readonly log: Logger;
  /** Set only while planning for an operator who needs approval. */
  readonly unapproved?: UnapprovedPlan;
  /** Names of the enrolled, unrevoked hosts that an expression selects; with a site also its own that were never enrolled. Those outside `reach` are left out. */
  readonly selectHosts: (expression: string, site?: Labelling, reach?: Reach) => readonly HostName[];
}

/** Those who drive runs: their verbs, and a stop that leaves everything ready for the next start. */
export interface RunService {
  readonly handlers: Handlers<RunVerb>;
  /** The catalog of a piece of work that a host was given and has not finished. */
  catalogOf(assignment: AssignmentId): Sha256 | undefined;
  /** Names the carrying-out of the recipe of which a host now does a step that gives something to be kept under a name. */
  keptFor(host: HostName, name: string): RunId | undefined;
  /** Starts a drift check of a site, within the caller's scope. @throws ControllerError `no_site`, `not_allowed` */
  checkDrift(site: string, caller: Caller): RunId;
  /** Evaluates the site of a stored bundle. */
  siteOf(bundle: Sha256): Promise<SiteDocument>;
  /** How many instances and jobs a run has, and how many of them have ended. */
  progressOf(run: RunId): { readonly all: number; readonly ended: number; readonly failed: number };
  close(): Promise<void>;
}
