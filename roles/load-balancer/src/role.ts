import {
  ask,
  asShipped,
  assert,
  certificate,
  type Declared,
  defineRole,
  directory,
  file,
  pkg,
  programText,
  service,
  servicesAuthority,
} from '@rolecall/roles';
import { backends } from './backend/backends.ts';
import { configuration, DIGEST_PATH, digestOf } from './config.ts';
import { decide, readElsewhere } from './decide.ts';
import { type Params, params } from './params.ts';
import { AUTHORITY, CERTIFICATES, CONFIG, certificateOf, DEFAULTS, RELOAD } from './places.ts';
import { hasTaken, haveAnswered } from './up.ts';

const certificates = ({ frontends }: Params): readonly Declared[] =>
  Object.entries(frontends).flatMap(([name, { tls, port }]) => {
    if (tls === undefined) return [];
    const signed = tls.pair === undefined ? { names: tls.names, from: 'controller' as const } : { pair: tls.pair };
    const { path, keyPath } = certificateOf(name);
    return [certificate(path, { keyPath, ...signed, ports: [port] })];
  });

const RELOAD_PROGRAM = programText(new URL('./reload.sh', import.meta.url));

const SERVING_PROGRAM = programText(new URL('./serving.sh', import.meta.url));

const metricsUrl = ({ metrics }: Params, path: string): string => `http://127.0.0.1:${metrics}${path}`;

/** The first HAProxy branch with `option idle-close-on-response`. */
const MIN_VERSION = '2.4';

/** Balances requests across the hosts of other roles with HAProxy, and fails over if one is down. */
export const loadBalancer = defineRole({
  name: 'load-balancer',
  params,
  needs: {
    families: { debian: 'tested' },
    memory: '256MiB',
    packages: { haproxy: MIN_VERSION },
    listens: [{ name: 'metrics', port: 8404, param: 'metrics', unit: 'haproxy.service' }],
  },
  cluster: { maxUnavailable: 1 },
  observe: {
    config: () => ask.file(CONFIG),
    elsewhere: () => ask.file(DEFAULTS, { parse: readElsewhere }),
    serving: ({ params: options }) =>
      ask.command(['bash', '-c', SERVING_PROGRAM, 'serving', `${options.metrics}`], {
        parse: ({ stdout }) => stdout.split('\n').filter(Boolean),
      }),
    shipped: () => asShipped('haproxy', CONFIG),
  },
  decide: (context) => decide(context),
  backends,
  resources: ({ use, params: options, host, decided }) => {
    const tlsCertificates = certificates(options);
    const trusted = Object.values(options.frontends).some(({ backendTls }) => backendTls)
      ? [file(AUTHORITY, { content: servicesAuthority })]
      : [];
    const conf = file(CONFIG, { content: configuration(options, use), validate: ['haproxy', '-c', '-f', '{}'] });
    return [
      ...(decided.asked?.includes(host.name)
        ? []
        : [
            assert('the existing HAProxy configuration was checked during planning', {
              command: ['false'],
              hint: 'The host was offline during planning. Apply again.',
            }),
          ]),
      pkg('haproxy', { start: false, atLeast: MIN_VERSION }),
      ...(tlsCertificates.length === 0 ? [] : [directory(CERTIFICATES, { mode: 0o700 }), ...tlsCertificates]),
      ...trusted,
      conf,
      directory('/usr/local/lib/rolecall'),
      file(RELOAD, { content: RELOAD_PROGRAM, mode: 0o755 }),
      // A reload hands the ports to a new process. The old one exits after its last connection closes.
      service('haproxy', {
        enabled: true,
        running: true,
        reloadOn: [conf, ...tlsCertificates, ...trusted],
        reloadCommand: [RELOAD, `${options.metrics}`],
      }),
    ];
  },
  probe: ({ use, params: options }) =>
    ask.http(metricsUrl(options, DIGEST_PATH), { until: (response) => hasTaken(response, digestOf(options, use)) }),
  clusterProbe: ({ params: options, decided }) =>
    ask.http(metricsUrl(options, '/;csv;norefresh'), {
      until: (response) => haveAnswered(response, options, decided.serving),
    }),
  outputs: ({ params: options, host }) => ({
    address: host.address,
    metrics: { job: 'haproxy', address: host.address, port: options.metrics },
  }),
});
