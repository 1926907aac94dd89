import { ask, secretParam, z } from '@rolecall/roles';
import { defineServiceSet } from '@rolecall/service-set';

/** The database that holds all of Temporal's state. */
const database = z.object({ address: z.string(), port: z.int() });

const store = (name: string, { address, port }: z.output<typeof database>, password: string) => ({
  sql: {
    pluginName: 'postgres12',
    databaseName: name,
    connectAddr: `${address}:${port}`,
    connectProtocol: 'tcp',
    user: 'temporal',
    password,
    maxConns: 10,
    maxIdleConns: 10,
  },
});

/** The frontend opens its ports before it can serve. Until then, this path returns HTTP 503. */
const READY_PATH = '/api/v1/system-info';

/** The Temporal server: one binary with four services, which discover each other through the database. */
export const temporal = defineServiceSet({
  name: 'temporal',
  program: 'temporal-server',
  settings: z.object({ database, password: secretParam() }),
  services: {
    frontend: {
      ports: { grpc: 7233, membership: 6933, http: 7243 },
      readinessProbe: { httpGet: { path: READY_PATH, port: 'http' } },
    },
    history: { ports: { grpc: 7234, membership: 6934 } },
    matching: { ports: { grpc: 7235, membership: 6935 } },
    worker: { ports: { membership: 6939 } },
  },
  probe: ({ services }) => (services.includes('frontend') ? ask.http(`http://127.0.0.1:7243${READY_PATH}`) : undefined),
  podAddress: '{{ env "POD_IP" }}',
  configFile: 'temporal.yaml',
  // The first line enables templating, which fills in the pod's address. The rest is JSON, which is valid YAML.
  config: ({ settings, address }) => `# enable-template
${JSON.stringify(
  {
    log: { stdout: true, level: 'info' },
    persistence: {
      defaultStore: 'default',
      visibilityStore: 'visibility',
      numHistoryShards: 4,
      datastores: {
        default: store('temporal', settings.database, `${settings.password}`),
        visibility: store('temporal_visibility', settings.database, `${settings.password}`),
      },
    },
    global: { membership: { maxJoinDuration: '30s', broadcastAddress: 'ADDRESS' } },
    services: {
      frontend: { rpc: { grpcPort: 7233, membershipPort: 6933, httpPort: 7243, bindOnIP: '0.0.0.0' } },
      history: { rpc: { grpcPort: 7234, membershipPort: 6934, bindOnIP: '0.0.0.0' } },
      matching: { rpc: { grpcPort: 7235, membershipPort: 6935, bindOnIP: '0.0.0.0' } },
      worker: { rpc: { grpcPort: 7239, membershipPort: 6939, bindOnIP: '0.0.0.0' } },
    },
    clusterMetadata: {
      enableGlobalNamespace: false,
      failoverVersionIncrement: 10,
      masterClusterName: 'active',
      currentClusterName: 'active',
      clusterInformation: {
        active: { enabled: true, initialFailoverVersion: 1, rpcName: 'frontend', rpcAddress: '127.0.0.1:7233' },
      },
    },
  },
  null,
  2,
).replace('ADDRESS', address)}
`,
  words: ({ services }) => [
    ...['--root', '/', '--config', 'etc/temporal', '--env', 'temporal', '--allow-no-auth', 'start'],
    ...services.map((service) => `--service=${service}`),
  ],
});
