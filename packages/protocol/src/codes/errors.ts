import { ACCESS_ERRORS } from './errors/access.ts';
import { AGENT_ERRORS } from './errors/agent.ts';
import { CLUSTER_ERRORS } from './errors/clusters.ts';
import { CONTROLLER_ERRORS } from './errors/controller.ts';
import { FILE_ERRORS } from './errors/files.ts';
import { HOST_ERRORS } from './errors/hosts.ts';
import { PACKAGE_ERRORS } from './errors/packages.ts';
import { PLAN_ERRORS } from './errors/plans.ts';
import { PREFLIGHT_ERRORS } from './errors/preflight.ts';
import { REQUEST_ERRORS } from './errors/requests.ts';
import { RESOURCE_ERRORS } from './errors/resources.ts';
import { RUN_ERRORS } from './errors/runs.ts';
import { SITE_ERRORS } from './errors/sites.ts';

/** Every refusal and error by code. A released code keeps its meaning, because scripts test for it. */
export const ERRORS = {
  ...SITE_ERRORS,
  ...PLAN_ERRORS,
  ...RUN_ERRORS,
  ...CLUSTER_ERRORS,
  ...HOST_ERRORS,
  ...AGENT_ERRORS,
  ...FILE_ERRORS,
  ...PACKAGE_ERRORS,
  ...RESOURCE_ERRORS,
  ...ACCESS_ERRORS,
  ...CONTROLLER_ERRORS,
  ...REQUEST_ERRORS,
  ...PREFLIGHT_ERRORS,
};

export type ErrorCode = keyof typeof ERRORS;

/** A code that came from another process, which may run a later release or a user's custom kind. */
export type RelayedCode = string & { readonly __relayed: true };

/** The code of an error. A literal must be in `ERRORS`. */
export type FaultCode = ErrorCode | RelayedCode;
