import type { Grant } from '@rolecall/protocol';
import { type HostName, STAGING } from './environments.ts';

export interface TokenKind {
  readonly grants: readonly Grant[];
  /** The hosts that it may see. */
  readonly sees: readonly HostName[];
  /** The hosts on which it may run programs without approval. */
  readonly runsOn: readonly HostName[];
  /** The hosts on which it may plan. Default: `runsOn`. */
  readonly plansOn?: readonly HostName[];
  /** The hosts whose private files it may read. Default: `runsOn`. */
  readonly readsOn?: readonly HostName[];
}

const both = ['staging-1', 'prod-1'] as const;
const staging = ['staging-1'] as const;
const inStaging = { where: STAGING, secrets: ['staging/*'] };

/** The intended rights of each kind of token. They are stated here, and not derived from the code under test. */
export const TOKEN_KINDS = {
  viewer: { grants: [{ access: 'view' }], sees: both, runsOn: [] },
  auditor: { grants: [{ access: 'view', readFiles: true }], sees: both, runsOn: [], readsOn: both },
  reviewer: { grants: [{ access: 'view', approve: true }], sees: both, runsOn: [] },
  junior: { grants: [{ access: 'operate', approval: true }], sees: both, runsOn: [], plansOn: both },
  canceller: { grants: [{ access: 'operate', verbs: ['runs.cancel'] }, { access: 'view' }], sees: both, runsOn: [] },
  operator: { grants: [{ access: 'operate' }], sees: both, runsOn: both },
  'junior-admin': { grants: [{ access: 'admin', approval: true }], sees: both, runsOn: [], plansOn: both },
  'full-admin': { grants: [{ access: 'admin' }], sees: both, runsOn: both },
  'staging-viewer': { grants: [{ access: 'view', where: STAGING }], sees: staging, runsOn: [] },
  'staging-operator': { grants: [{ access: 'operate', ...inStaging }], sees: staging, runsOn: staging },
  'staging-admin': { grants: [{ access: 'admin', ...inStaging }], sees: staging, runsOn: staging },
  'staging-operator-viewing-all': {
    grants: [{ access: 'operate', ...inStaging }, { access: 'view' }],
    sees: both,
    runsOn: staging,
  },
} as const satisfies Record<string, TokenKind>;

export type Kind = keyof typeof TOKEN_KINDS;

export const KINDS = Object.keys(TOKEN_KINDS) as readonly Kind[];
