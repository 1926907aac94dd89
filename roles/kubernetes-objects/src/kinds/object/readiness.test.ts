import type { JsonObject, KubeObject } from './manifest.ts';
import { readinessOf, takesTime } from './readiness.ts';

const object = (groupAndKind: string, spec: JsonObject, status: JsonObject): KubeObject => {
  const [group, kind = ''] = groupAndKind.split('/');
  const metadata = { name: 'x', generation: 2 } as KubeObject['metadata'];
  return { apiVersion: `${group}/v1`, kind, metadata, spec, status: { observedGeneration: 2, ...status } };
};
const condition = (type: string, status: string, reason = '', message = '') => ({ type, status, reason, message });
const complete = { replicas: 3, updatedReplicas: 3, availableReplicas: 3 };

test.each<[string, string, JsonObject, JsonObject, object]>([
  ['a Deployment that is rolled out', 'apps/Deployment', { replicas: 3 }, complete, { is: 'ready' }],
  [
    'a Deployment whose generation was not observed yet',
    'apps/Deployment',
    { replicas: 3 },
    { ...complete, observedGeneration: 1 },
    { is: 'progressing' },
  ],
  [
    'a Deployment with old pods',
    'apps/Deployment',
    { replicas: 3 },
    { ...complete, replicas: 4 },
    { is: 'progressing', settled: false },
  ],
  [
    'a Deployment that lost a pod',
    'apps/Deployment',
    { replicas: 3 },
    { ...complete, availableReplicas: 2 },
    { is: 'progressing', settled: true },
  ],
  [
    'a Deployment without available pods',
    'apps/Deployment',
    { replicas: 3 },
    { ...complete, availableReplicas: 0 },
    { is: 'progressing', settled: false },
  ],
  [
    'a Deployment past its progress deadline',
    'apps/Deployment',
    {},
    { updatedReplicas: 1, conditions: [condition('Progressing', 'False', 'ProgressDeadlineExceeded', 'timed out')] },
    { is: 'failed', why: 'ProgressDeadlineExceeded: timed out' },
  ],
  ['a paused Deployment', 'apps/Deployment', { paused: true }, {}, { is: 'ready' }],
  ['a Deployment scaled to zero', 'apps/Deployment', { replicas: 0 }, {}, { is: 'ready' }],
  [
    'a StatefulSet updated up to its partition',
    'apps/StatefulSet',
    { replicas: 3, updateStrategy: { rollingUpdate: { partition: 2 } } },
    { ...complete, updatedReplicas: 1 },
    { is: 'ready' },
  ],
  [
    'a partly updated StatefulSet',
    'apps/StatefulSet',
    { replicas: 3 },
    { ...complete, updatedReplicas: 1 },
    { is: 'progressing', why: '1 of 3 pods are up to date' },
  ],
  [
    'a DaemonSet on all nodes',
    'apps/DaemonSet',
    {},
    { desiredNumberScheduled: 2, updatedNumberScheduled: 2, numberAvailable: 2 },
    { is: 'ready' },
  ],
  ['a running Job', 'batch/Job', {}, { active: 1 }, { is: 'progressing' }],
  ['a Job that is complete', 'batch/Job', {}, { conditions: [condition('Complete', 'True')] }, { is: 'ready' }],
  [
    'a Job that failed',
    'batch/Job',
    {},
    { conditions: [condition('Failed', 'True', 'BackoffLimitExceeded', 'too often')] },
    { is: 'failed', why: 'BackoffLimitExceeded: too often' },
  ],
  [
    'an established CRD',
    'apiextensions.k8s.io/CustomResourceDefinition',
    {},
    { conditions: [condition('Established', 'True')] },
    { is: 'ready' },
  ],
  ['any other kind', 'v1/Service', {}, {}, { is: 'ready' }],
])('%s', (_, groupAndKind, spec, status, readiness) => {
  expect(readinessOf(object(groupAndKind, spec, status))).toMatchObject(readiness);
});

test('waits only for kinds that have a readiness check', () => {
  expect(takesTime(object('apps/Deployment', {}, {}))).toBe(true);
  expect(takesTime(object('apps/ReplicaSet', {}, {}))).toBe(false);
});
