import {
  type Answers,
  argsIn,
  ask,
  assert,
  defineRole,
  distributionOf,
  file,
  flagIn,
  pkg,
  type RawAnswers,
  service,
  withArgs,
  withFlag,
  z,
} from '@rolecall/roles';

/** Default port of Debian's package, which listens on all addresses. */
const DEFAULT_PORT = 9100;
const DEFAULTS = '/etc/default/prometheus-node-exporter';
const LISTEN = 'web.listen-address';

const params = z.object({
  /** Port to listen on. If omitted, the host's current port is kept (9100 on a new host). */
  port: z.int().min(1).max(65_535).optional(),
  /** Package to install. Defaults to the distribution's, which is in EPEL for the RHEL family. */
  package: z.string().optional(),
});

const portIn = (settings: string): number =>
  Number(/:(\d+)$/.exec(flagIn(argsIn(settings), LISTEN) ?? '')?.[1] ?? DEFAULT_PORT);

/**
 * Returns the desired settings file for each host that responded. It differs from the current one only if `port`
 * changes.
 */
function decide({
  params: { port },
  answers,
}: {
  readonly params: z.output<typeof params>;
  readonly answers: { readonly settings: Answers<RawAnswers['file']> };
}): { readonly settings: Readonly<Record<string, string>> } {
  const withDesiredPort = (before: string): string =>
    port === undefined || port === portIn(before)
      ? before
      : withArgs(before, withFlag(argsIn(before), LISTEN, `:${port}`));
  const found = Object.entries(answers.settings ?? {});
  return {
    settings: Object.fromEntries(
      found.map(([host, answer]) => [host, withDesiredPort(answer.is === 'value' ? answer.value.content : '')]),
    ),
  };
}

interface Context {
  readonly params: z.output<typeof params>;
  readonly host: { readonly name: string };
  readonly decided: { readonly settings?: Readonly<Record<string, string>> };
}
const portOf = ({ params: { port }, host, decided }: Context): number =>
  port ?? portIn(decided.settings?.[host.name] ?? '');

/** Exports host metrics (CPU, memory, disk, network) for Prometheus. */
export const nodeExporter = defineRole({
  name: 'node-exporter',
  selfContained: true,
  params,
  needs: {
    families: { debian: 'tested', rhel: 'tested' },
    listens: [{ name: 'metrics', port: DEFAULT_PORT, param: 'port', unit: 'prometheus-node-exporter.service' }],
  },
  observe: { settings: () => ask.file(DEFAULTS) },
  decide,
  resources: ({ params: { port, package: packageName }, host, decided }) => {
    const exporter = pkg(packageName ?? distributionOf(host).nodeExporterPackage, { start: false });
    const running = { enabled: true, running: true } as const;
    if (port === undefined) return [exporter, service('prometheus-node-exporter', running)];
    const content = decided.settings?.[host.name];
    const offlineAssertion = assert("the exporter's existing flags were checked during planning", {
      command: ['false'],
      hint: 'The host was offline during planning. Apply again.',
    });
    const settings = file(DEFAULTS, { content: content ?? '' });
    return [
      ...(content === undefined ? [offlineAssertion] : []),
      exporter,
      settings,
      service('prometheus-node-exporter', { ...running, restartOn: [settings] }),
    ];
  },
  probe: (context) => ask.http(`http://127.0.0.1:${portOf(context)}/metrics`),
  outputs: (context) => {
    const { address } = context.host;
    const port = portOf(context);
    return { address, port, metrics: { job: 'node', address, port } };
  },
});
