import {
  argsIn,
  ask,
  asShipped,
  assert,
  type Declared,
  defineRole,
  directory,
  file,
  type Host,
  hostProgram,
  pkg,
  reclaimData,
  service,
  unit,
} from '@rolecall/roles';
import { configuration, targetsOf } from './config.ts';
import { checkHistory, samplesIn } from './data.ts';
import { type Decision, decide, readStart, type Settled } from './decide.ts';
import { dataOf, settingsFor, type Web, webOf } from './flags.ts';
import type Status from './host/status.program.ts';
import { type Params, params } from './params.ts';
import { CONFIG, DEFAULTS, OWN_UNIT, RULES } from './paths.ts';
import { isReady } from './ready.ts';
import { checkTargetsScraped, directTargets } from './up.ts';

const status = hostProgram<typeof Status>('prometheus-status', new URL('./host/status.program.ts', import.meta.url));
const endpointOf = ({ address, port, prefix }: Web): readonly string[] => [address, `${port}`, prefix];

/** The cluster probe is skipped if the scrape interval is longer than this. */
const MAX_WAIT_MS = 60_000;
/** Covers two requests to the server, and the direct tests. */
const TARGETS_TIMEOUT_MS = 15_000;

interface Context {
  readonly params: Params;
  readonly host: Host;
  readonly decided: Decision;
}

/** Returns the decision for a host, or undefined if the host was offline during planning and must be left unchanged. */
const decisionFor = ({ host, decided }: Context): Settled | undefined => decided.hosts?.[host.name];
const argsFor = (context: Context): readonly string[] =>
  argsIn(
    decisionFor(context)?.settings ??
      settingsFor({ host: context.host.name, settings: '', ours: true }, context.params),
  );
const webFor = (context: Context): Web => webOf(argsFor(context));

const offlineAssertion = (context: Context): readonly Declared[] =>
  decisionFor(context) !== undefined
    ? []
    : [
        assert('the existing Prometheus configuration was checked during planning', {
          command: ['false'],
          hint: 'The host was offline during planning. Apply again.',
        }),
      ];

const rulesOf = ({ rules }: Params): readonly Declared[] => {
  const files = Object.entries(rules);
  if (files.length === 0) return [];
  return [
    directory(RULES),
    ...files.map(([name, groups]) =>
      file(`${RULES}/${name}.yml`, {
        content: `${JSON.stringify({ groups }, null, 2)}\n`,
        validate: ['promtool', 'check', 'rules', '{}'],
      }),
    ),
  ];
};

/** Runs a Prometheus server that scrapes the services of other roles. */
export const prometheus = defineRole({
  name: 'prometheus',
  selfContained: true,
  params,
  needs: {
    families: { debian: 'tested' },
    memory: '512MiB',
    disk: { path: '/var/lib/prometheus', size: '2GiB' },
    listens: [{ name: 'web', port: 9090, param: 'port', unit: 'prometheus.service' }],
  },
  observe: {
    settings: () => ask.file(DEFAULTS),
    config: () => ask.file(CONFIG),
    shipped: () => asShipped('prometheus', CONFIG),
    start: () => ask.command(['grep', '-rsH', '^ExecStart=.', OWN_UNIT, `${OWN_UNIT}.d`], { parse: readStart }),
  },
  decide,
  data: (context) => (context.params.ephemeral ? null : samplesIn(dataOf(argsFor(context)))),
  // The servers are probed before the first of them is restarted.
  stage: () => status.install(),
  resources: (context) => {
    const { params } = context;
    const settings = file(DEFAULTS, { content: decisionFor(context)?.settings ?? '' });
    const closed = decisionFor(context)?.closed === true ? { group: 'prometheus', mode: 0o640 } : {};
    const data = dataOf(argsFor(context));
    const rules = rulesOf(params);
    const conf = file(CONFIG, {
      content: configuration(params, webFor(context)),
      validate: ['promtool', 'check', 'config', '{}'],
      ...closed,
    });
    return [
      ...offlineAssertion(context),
      ...checkHistory(data, params),
      pkg('prometheus', { start: false }),
      reclaimData('prometheus.service', 'prometheus', [data, `${data}/wal`]),
      ...status.install(),
      settings,
      ...rules,
      conf,
      unit('prometheus.service', {
        dropIn: 'rolecall',
        content: `[Unit]\nRequiresMountsFor=${data}\n`,
      }),
      service('prometheus', {
        enabled: true,
        running: true,
        restartOn: [settings],
        reloadOn: [conf, ...rules.filter(({ kind }) => kind === 'file')],
      }),
    ];
  },
  probe: (context) => {
    const web = webFor(context);
    return web.guarded
      ? ask.unit('prometheus.service')
      : status.ask('ready', { args: endpointOf(web), until: isReady });
  },
  clusterProbe: (context) => {
    const web = webFor(context);
    if (web.guarded || context.params.interval > MAX_WAIT_MS) return null;
    const targets = targetsOf(context.params, web);
    // Running servers take turns, and the next may restart only once this one really scrapes again.
    const takesTurns = context.record?.formed === true && context.peers.length > 1;
    return status.ask('targets', {
      args: [...endpointOf(web), ...(takesTurns ? [] : directTargets(context.params, web))],
      timeoutMs: TARGETS_TIMEOUT_MS,
      until: (answer) => checkTargetsScraped(answer, targets),
    });
  },
  outputs: (context) => ({ address: context.host.address, port: webFor(context).port }),
});
