// Names that samples may use without declaring them. The values are types, in which `sdk` is @rolecall/roles.

type Names = Readonly<Record<string, string>>;

const bundled = (name: string, from = name): string => `typeof import('@rolecall/${from}').${name}`;
const useOf = (name: string, from = name): string => `ReturnType<${bundled(name, from)}.on>`;
/** A role of the reader's own. */
const role = (params = 'Record<never, never>'): string => `sdk.Role<${params}, never, never, readonly []>`;

const RESOURCE = 'ReturnType<typeof sdk.file>';
const SECRET = "ReturnType<sdk.SiteContext['secret']>";
const SECRET_INPUT = 'sdk.z.input<ReturnType<typeof sdk.secretParam>>';
const SECRET_PARAM = 'sdk.z.output<ReturnType<typeof sdk.secretParam>>';
const RELEASE = '{ version: string; sha256: string }';
const PREDICATE = '(result: { stdout: string }) => boolean';

/** In scope in a fragment of a site's `use`. */
export const SITE_SCOPE: Names = {
  host: "sdk.SiteContext['host']",
  members: 'string[]',
  secret: "sdk.SiteContext['secret']",
};

/** In scope in a fragment of a role's `resources`. */
export const ROLE_SCOPE: Names = {
  host: 'sdk.NetworkedHost',
  params: `{ password: ${SECRET_PARAM}; token: ${SECRET_PARAM} }`,
  peers: 'readonly sdk.NetworkedHost[]',
};

/** For a fragment that starts with a property, the start of the call that takes that property. */
export const PROPERTY_OWNERS: Readonly<Record<string, string>> = {
  hosts: 'defineSite({ …,',
  rollout: 'defineSite({ …,',
  backups: 'defineSite({ …,',
  resources: "defineRole({ name: 'sample',",
  decide: "defineRole({ name: 'sample', resources: () => [],",
  jobs: "defineRole({ name: 'sample', resources: () => [],",
  recipes: "defineRole({ name: 'sample', resources: () => [],",
  recipeOptions: "defineRole({ name: 'sample', resources: () => [],",
  snapshots: 'elasticsearch.on(members, { …,',
  pools: 'minio.on(members, { …,',
};

/** Names that a page introduces in its text, or in an earlier sample. */
export const PAGE_SCOPES: Readonly<Record<string, Names>> = {
  'docs/how-to/ansible/ansible-equivalents.md': { web: role(), db: role(`{ password?: ${SECRET_INPUT} }`) },
  'docs/how-to/ansible/move-wire.md': {
    cassandraHosts: 'string[]',
    minioHosts: 'string[]',
    searchHosts: 'string[]',
    clients: 'string[]',
    privatePorts: role('{ port: number; memberPorts?: number[]; clients: string[] }'),
  },
  'docs/how-to/sites/files-variables-loops.md': { app: role('{ version: string; workers?: number }') },
  'docs/how-to/ansible/import-ansible-playbooks.md': {
    t: "import('@rolecall/ansible').Play",
    vars: "import('@rolecall/ansible').Vars",
    text: bundled('text', 'ansible'),
    apache: `ReturnType<${bundled('ansiblePlay', 'ansible')}>`,
    inventory: '{ groups: Record<string, string[]> }',
  },
  'docs/how-to/clusters/kubernetes-objects.md': { migration: "import('@rolecall/kubernetes-objects').UnnamedManifest" },
  'docs/how-to/sites/outputs.md': { web: role('{ clients?: string[] }'), db: role() },
  'docs/how-to/hosts/rhel.md': { vendorKey: 'string' },
  'docs/how-to/apply/rollouts.md': {
    release: `(version: string) => ${RESOURCE}`,
    serviceOf: `(version: string) => ${RESOURCE}[]`,
  },
  'docs/how-to/sites/rotate-secrets.md': { password: SECRET, clients: 'string[]' },
  'docs/how-to/controller/watch-the-controller.md': { nodes: useOf('nodeExporter', 'node-exporter') },
  'docs/how-to/roles/cluster-roles.md': { enough: PREDICATE, withoutIt: PREDICATE },
  'docs/reference/kinds/aptRepository.md': { grafanaKey: 'string' },
  'docs/reference/kinds/file.md': { redisConf: '(decided: object) => string', decided: 'object' },
  'docs/reference/kinds/guardedFile.md': { lan: '(params: object) => string' },
  'docs/reference/kinds/service.md': { conf: RESOURCE },
  'docs/reference/kinds/unit.md': { appUnit: 'string' },
  'docs/reference/sdk.md': {
    motd: role('{ text: string }'),
    config: RESOURCE,
    nginxService: RESOURCE,
    RELOAD: 'string',
  },
  'roles/acme/README.md': { mail: role('{ certificate: string }') },
  'roles/app/README.md': { db: useOf('postgresql') },
  'roles/control-plane/README.md': { nodes: 'string[]' },
  'roles/load-balancer/README.md': { pages: useOf('app'), planes: useOf('controlPlane', 'control-plane') },
  'roles/postgresql/PATRONI.md': { release: RELEASE },
  'roles/service-set/README.md': { shop: "typeof import('./shop.ts').shop", release: RELEASE },
};
