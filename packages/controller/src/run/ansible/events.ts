import type {
  AnsibleResult,
  AssignmentId,
  HostName,
  Input,
  InstanceId,
  KindName,
  RunEvent,
  RunEventOf,
  RunId,
  Sha256,
} from '@rolecall/protocol';

/** Cannot collide with a real site, because site names may not contain parentheses. */
const SITE = '(ansible)';
/** The playbook stays on the operator's machine, so there is neither a bundle nor a catalog. */
const NO_CONTENT = '0'.repeat(64) as Sha256;

export const instanceOn = (host: HostName): InstanceId => `ansible@${host}` as InstanceId;

/** For hosts such as localhost. They stay out of the graph, which decides who may see the run and which hosts are busy. */
export const instanceWithoutAgent = (host: HostName): InstanceId => `no-agent@${host}` as InstanceId;

const assignmentOf = (run: RunId, instance: InstanceId) => `${run}/${instance}/converge/1` as AssignmentId;

export const createdEvent = (
  run: RunId,
  operator: string,
  { title, overrideWindow }: Input<'ansible.start'>,
): RunEventOf<'created'> => ({
  event: 'created',
  run,
  mode: 'apply',
  intent: { is: 'ansible', title },
  site: SITE,
  bundle: NO_CONTENT,
  operator,
  term: 0,
  limit: null,
  plan: null,
  resumes: null,
  strict: false,
  simulate: false,
  ...(overrideWindow !== undefined && { overrideWindow }),
});

export const graphEvent = (hosts: readonly HostName[]): RunEvent => ({
  event: 'graph',
  instances: hosts.map((host) => ({
    instance: instanceOn(host),
    after: [],
    catalog: null,
    secrets: [],
    position: 0,
    maxUnavailable: hosts.length,
    formed: false,
    applied: null,
    gone: false,
    formerly: [],
    becomes: null,
    parts: [],
    locks: [],
    job: null,
  })),
});

export const contactEvent = (run: RunId, host: HostName): RunEvent => ({
  event: 'assigned',
  instance: instanceOn(host),
  assignment: assignmentOf(run, instanceOn(host)),
  catalog: NO_CONTENT,
});

export const resultEvent = (
  run: RunId,
  instance: InstanceId,
  { task, file, line, outcome, durationMs }: AnsibleResult,
  index: number,
): RunEvent => ({
  event: 'reported',
  instance,
  report: {
    report: 'resource',
    assignment: assignmentOf(run, instance),
    change: {
      index,
      kind: 'task' as KindName,
      key: task,
      action: 'run',
      differences: [],
      source: { file, line, column: 1 },
    },
    outcome,
    durationMs,
  },
});
