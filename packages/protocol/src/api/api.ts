import { z } from 'zod';
import { Fault } from '../outcome.ts';
import { ansibleRoutes } from './ansible.ts';
import { approvalRoutes } from './approvals.ts';
import { artifactRoutes } from './artifacts.ts';
import { backupRoutes } from './backups.ts';
import { changeRoutes } from './changes.ts';
import { clusterRoutes } from './cluster.ts';
import { controllerRoutes } from './controller.ts';
import { dataRoutes } from './data.ts';
import { deploymentRoutes } from './deployments.ts';
import { driftRoutes } from './drift.ts';
import { exchangeRoutes } from './exchange.ts';
import { fleetRoutes } from './fleet.ts';
import { historyRoutes } from './history.ts';
import { hostRoutes } from './hosts.ts';
import { identityRoutes } from './identities.ts';
import { jobRoutes } from './jobs.ts';
import { offlineRoutes } from './offline.ts';
import { overviewRoutes } from './overview.ts';
import { relayRoutes } from './relays.ts';
import { runRoutes } from './runs.ts';
import { sessionRoutes } from './sessions.ts';
import { shellRoutes } from './shell.ts';
import { siteRoutes } from './sites.ts';
import { summaryRoutes } from './summaries.ts';
import { tokenRoutes } from './tokens.ts';
import { vulnerabilityRoutes } from './vulnerabilities.ts';
import { webRoutes } from './web.ts';
import { windowRoutes } from './windows.ts';
import { workflowRoutes } from './workflow.ts';

/** The complete operator API. The server serves only these methods. */
export const api = {
  ...fleetRoutes,
  ...hostRoutes,
  ...relayRoutes,
  ...clusterRoutes,
  ...historyRoutes,
  ...runRoutes,
  ...ansibleRoutes,
  ...controllerRoutes,
  ...dataRoutes,
  ...tokenRoutes,
  ...sessionRoutes,
  ...artifactRoutes,
  ...backupRoutes,
  ...offlineRoutes,
  ...jobRoutes,
  ...identityRoutes,
  ...driftRoutes,
  ...vulnerabilityRoutes,
  ...siteRoutes,
  ...approvalRoutes,
  ...changeRoutes,
  ...overviewRoutes,
  ...webRoutes,
  ...exchangeRoutes,
  ...shellRoutes,
  ...workflowRoutes,
  ...deploymentRoutes,
  ...summaryRoutes,
  ...windowRoutes,
} as const;
export type Api = typeof api;
export type ApiMethod = keyof Api;
export type Input<V extends ApiMethod> = z.infer<Api[V]['input']>;
export type Output<V extends ApiMethod> = z.infer<Api[V]['output']>;

/** The response body of a failed call, sent with a matching HTTP status. */
export const ApiError = z.strictObject({ error: Fault });
export type ApiError = z.infer<typeof ApiError>;
