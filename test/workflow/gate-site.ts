import { act, defineRole, defineSite, file, job, z } from '@rolecall/roles';

const app = defineRole({
  name: 'app',
  params: z.object({ release: z.string(), schema: z.string() }),
  repairsDrift: true,
  resources: ({ params }) => [file('/etc/release', { content: params.release })],
  jobs: ({ params }) => [job('migrate', { key: params.schema, run: [act.command(['migrate', params.schema])] })],
});

const store = defineRole({ name: 'store', storesData: true, resources: () => [file('/etc/store', { content: '' })] });

const SALE = { name: 'sale', from: '2020-01-01T00:00', until: '2099-01-01T00:00', timeZone: 'UTC' };

export interface GateSite {
  readonly release?: string;
  readonly schema?: string;
  readonly frozen?: boolean;
  readonly manualGate?: boolean;
  readonly renamed?: boolean;
  readonly withoutApp?: boolean;
  readonly withoutStore?: boolean;
}

export const gateSite = ({
  release = '1',
  schema = '1',
  frozen,
  manualGate,
  renamed,
  withoutApp,
  withoutStore,
}: GateSite) =>
  defineSite({
    name: 'shop',
    hosts: { 'prod-1': {}, 'staging-1': {} },
    rollout: { batch: 1, freezes: frozen ? [SALE] : [], manualGate: manualGate === true },
    moved: { uses: renamed ? { app: 'web' } : {} },
    use: () => {
      if (!withoutApp) app.on(['prod-1', 'staging-1'], { release, schema }, { as: renamed ? 'web' : 'app' });
      if (!withoutStore) store.on('prod-1');
    },
  });
