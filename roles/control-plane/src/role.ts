import { brought, images, inService, prepared, refuseTaken, running } from '@rolecall/kubelet';
import {
  ask,
  certificate,
  command,
  type Declared,
  defineRole,
  directory,
  file,
  type Host,
  service,
  servicesAuthority,
  timer,
  unit,
} from '@rolecall/roles';
import { backup, backups, drill, restore } from './backups.ts';
import { drillEndpoint, endpointOf, joinOf, joinUnit, kubeadmConfig, NODES_SEE_NODES, settingsText } from './config.ts';
import { type Decision, decide, readFound } from './decide.ts';
import { etcdGuard } from './guard.ts';
import { type Params, params, type Restoring } from './params.ts';
import { ACCESS, CERTIFICATES, CONFIG, ETCD, ETCD_TLS, PROGRAM, SETTINGS, TLS } from './places.ts';
import { CERTIFICATES_PROGRAM, CONTROL_PLANE_PROGRAM, ETCD_PROGRAM, FOUND_PROGRAM } from './programs.ts';
import { decommission, move, replace, saying } from './recipes.ts';

/** kubeadm waits for its own control plane by itself, four minutes at most. */
const FOUND_MS = 900_000;
const UPGRADE_MS = 1_800_000;
const AUTHORITY = '/etc/kubernetes/join/ca.crt';

const task = (...words: readonly string[]): [string, ...string[]] => [PROGRAM, ...words];

function etcdAccess(host: Host, { etcd }: Params): readonly Declared[] {
  if (etcd === undefined) return [];
  const { certificate: path, key: keyPath, authority } = ETCD_TLS;
  return [
    directory('/etc/kubernetes/etcd', { mode: 0o700 }),
    file(authority, { content: servicesAuthority }),
    certificate(path, { keyPath, names: [host.name], usages: ['client'], from: 'controller' }),
  ];
}

/** Hosts that join ask here for a token, which is made for each of them. */
function tokens(host: Host, params: Params, program: Declared): readonly Declared[] {
  const shown = certificate(TLS.certificate, {
    keyPath: TLS.key,
    names: [host.name, host.address],
    from: 'controller',
  });
  const daemon = unit('kubernetes-join.service', { content: joinUnit(host, params, AUTHORITY) });
  return [
    shown,
    daemon,
    service('kubernetes-join', {
      enabled: true,
      running: true,
      restartOn: [daemon, program],
      reloadOn: [shown, `file:${AUTHORITY}`],
      reloadCommand: ['systemctl', 'restart', 'kubernetes-join'],
    }),
  ];
}

/** Most days there is nothing to do. A day that the host was off is made up for. */
const certificates = (): readonly Declared[] => [
  file(CERTIFICATES, { content: CERTIFICATES_PROGRAM, mode: 0o755 }),
  timer('kubernetes-certificates', {
    argv: [CERTIFICATES],
    calendar: 'daily',
    spreadMs: 6 * 3_600_000,
    catchUp: true,
    timeoutMs: 3 * 3_600_000,
  }),
];

const ownImages = ({ controlPlaneImages }: Params): readonly Declared[] =>
  controlPlaneImages === undefined ? [] : images('control-planes', controlPlaneImages);

const upgrade = ({ release: { version } }: Params): Declared =>
  command('bring the control plane to the version of the release', {
    argv: task('upgrade', version),
    unless: task('runs', version),
    timeoutMs: UPGRADE_MS,
    onInterrupted: 'rerun',
  });

/** How a host comes in. */
function way(host: Host, { restoring, tries, taints }: Restoring, { founds, founder }: Decision): readonly string[] {
  if (!founds || founder !== host.name) return ['join', JSON.stringify(taints)];
  return [tries ? 'try' : 'found', ...(restoring === undefined ? [] : [restoring])];
}

/** In a drill nobody acts on what the API says. */
const isTried = ({ tries = false }: Restoring): boolean => tries;

const startsAfresh = (host: Host, { restoring, replacing }: Restoring, { emptied = [] }: Decision): boolean =>
  restoring !== undefined || replacing === true || emptied.includes(host.name);

/** The control plane of a Kubernetes cluster. */
export const controlPlane = defineRole({
  name: 'control-plane',
  params,
  needs: {
    cpus: 2,
    memory: '2GiB',
    listens: [
      { name: 'api', port: 6443, unit: 'kubelet.service', from: ['members'] },
      { name: 'join', port: 9346, param: 'ports.join', unit: 'kubernetes-join.service', from: ['members'] },
      { name: 'kubelet', port: 10_250, unit: 'kubelet.service', from: ['members'] },
    ],
  },
  cluster: { sizes: [1, 3, 5, 7], apartBy: 'server', maxUnavailable: 1, leastInProduction: 3 },
  observe: {
    found: () => ask.command(['sh', '-c', FOUND_PROGRAM], { reads: 'everything', parse: readFound }),
  },
  decide: ({ params, peers, record, answers, use }) => {
    const { pods, services, release } = params;
    refuseTaken(peers, { pods, services });
    const wanted = { endpoint: endpointOf(params, use), pods, services, version: release.version };
    return decide(peers, record, answers.found, wanted);
  },
  // Those who join need one that is there.
  order: ({ decided, instances }) =>
    instances.toSorted((one, other) => Number(other === decided.founder) - Number(one === decided.founder)),
  frozen: ({ params: { endpoint, pods, services }, use }) => ({
    endpoint: endpoint ?? `${use}.internal`,
    pods,
    services,
  }),
  stage: ({ params, host, peers, use, decided }) => {
    const cluster = joinOf(params, { use, peers, knownBy: decided.knownBy }, 'control-plane', host);
    return [...brought({ host, params, cluster, part: 'control-plane' }), ...ownImages(params)];
  },
  resources: ({ params, host, peers, use, decided }) => {
    const cluster = { use, peers, knownBy: decided.knownBy };
    const own = joinOf(params, cluster, 'control-plane', host);
    const program = file(PROGRAM, { content: CONTROL_PLANE_PROGRAM, mode: 0o755 });
    const guarded = params.etcd === undefined && !isTried(params);
    const guard = guarded ? etcdGuard({ use, host, peers, reset: startsAfresh(host, params, decided) }) : undefined;
    const founded = [
      ...prepared({ host, params, cluster: own, part: 'control-plane' }),
      ...ownImages(params),
      ...etcdAccess(host, params),
      file(CONFIG, { content: kubeadmConfig(host, params, own) }),
      file(SETTINGS, { content: settingsText(host, params, cluster) }),
      program,
      file(ETCD, { content: ETCD_PROGRAM, mode: 0o755 }),
      ...backups(params),
      ...(guard?.before ?? []),
      command('come into the cluster', {
        argv: task(...way(host, params, decided)),
        unless: task('is-in'),
        timeoutMs: FOUND_MS,
        onInterrupted: 'rerun',
      }),
    ];
    if (isTried(params)) return founded;
    return [
      ...founded,
      file(ACCESS, { content: NODES_SEE_NODES }),
      command('let nodes see where the others are', { argv: task('let-nodes-see'), unless: task('nodes-see') }),
      // Before kubelet is restarted as a newer one, which the old API would not know.
      ...(decided.founds ? [] : [upgrade(params)]),
      ...running(params, own),
      ...(guard === undefined ? [] : [guard.after]),
      ...tokens(host, params, program),
      ...certificates(),
      ...inService(),
    ];
  },
  probe: ({ params }) =>
    ask.command(task(isTried(params) ? 'serves' : 'ready'), { reads: 'everything', timeoutMs: 30_000 }),
  // No member of etcd is taken down while another one is.
  clusterProbe: ({ params }) => (params.etcd === undefined ? saying(ETCD, 'whole') : null),
  recipes: { decommission, move, replace, backup, restore, drill },
  drillParams: ({ peers: [first] }) => (first === undefined ? {} : { endpoint: drillEndpoint(first) }),
  outputs: ({ host }) => ({ address: host.address, port: 6443 }),
  clusterOutputs: ({ params, peers, use, decided }) => joinOf(params, { use, peers, knownBy: decided.knownBy }),
});
