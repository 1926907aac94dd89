import {
  act,
  ask,
  check,
  defineRole,
  defineSite,
  file,
  refuse,
  replicasFirst,
  service,
  step,
  valuesByHost,
  z,
} from '@rolecall/roles';

const read = (path: string) => ask.file(path, { parse: ({ content }) => content });

/** A cluster with data: it refuses downgrades, changes its primary last, and can be backed up and restored. */
const db = defineRole({
  name: 'db',
  params: z.object({ version: z.number(), setting: z.string() }),
  cluster: { maxUnavailable: 1 },
  observe: { version: () => read('/version'), primary: () => read('/primary') },
  decide: ({ params, record, answers }) => {
    const versions = valuesByHost(answers.version).map(([, version]) => Number(version));
    if (record?.formed && versions.length === 0) refuse('no member has data: restore a backup');
    if (versions.some((version) => version > params.version)) {
      refuse(`db does not go back to version ${params.version}`);
    }
    return { primary: valuesByHost(answers.primary)[0]?.[1] ?? 'a' };
  },
  order: ({ instances, decided }) => replicasFirst(instances, decided.primary),
  drain: () => [act.command(['step-down'])],
  resources: ({ params }) => {
    // The fake agent restarts a service when its declaration changes, so the path contains the parameters.
    const config = file(`/etc/db-${params.version}-${params.setting}`, { content: '' });
    return [config, service('db', { running: true, restartOn: [config] })];
  },
  probe: () => ask.tcp(1),
  clusterProbe: () => ask.tcp(2),
  jobs: ({ params }) => [
    check('setting', {
      lock: 'schema',
      done: ask.file('/setting', { until: ({ content }) => content === params.setting || 'it differs' }),
      run: [act.command(['set', params.setting])],
    }),
  ],
  recipes: {
    decommission: ({ leaving }) => ({
      steps: [
        step.run('leave', 'leave', { on: leaving, run: [act.command(['leave'])] }),
        step.remove('remove', leaving),
      ],
    }),
    backup: ({ members }) => ({
      steps: [step.run('keep', 'keep it', { on: members, run: [act.keep('/db', 'db.tar')], keeps: 'db.tar' })],
    }),
    upgrade: ({ members }) => ({
      steps: [
        step.run('keep', 'back up', { on: members, run: [act.keep('/db', 'db.tar')], keeps: 'db.tar' }),
        step.run('migrate', 'migrate', {
          on: members,
          run: [act.command(['migrate'])],
          noReturn: 'the format changes',
        }),
      ],
    }),
    restore: ({ members, given }) => ({
      steps: [
        step.run('verify', `verify ${given.from ?? 'the backup'}`, { on: members, run: [act.command(['verify'])] }),
        step.apply('create it again', members, { noReturn: 'later writes are lost' }),
      ],
    }),
  },
});

export interface DatabaseSite {
  readonly name?: string;
  readonly hosts?: readonly string[];
  readonly version?: number;
  readonly setting?: string;
}

export const databaseSite = ({ name = 'data', hosts = ['a', 'b', 'c'], version = 1, setting = 'old' }: DatabaseSite) =>
  defineSite({
    name,
    hosts: Object.fromEntries(hosts.map((host) => [host, {}])),
    use: () => void db.on([...hosts], { version, setting }),
  });
