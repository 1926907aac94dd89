import { ask, defineRole, directory, file, hostPort, passWithWarning, programText, timer } from '@rolecall/roles';
import { detectSystemRsyslog, instance, spoolOf } from './instance.ts';
import { configuration, NAME } from './shipping-config.ts';
import { params } from './shipping-params.ts';

const REACHED = programText(new URL('./reached.sh', import.meta.url));
const CHECK_BACKLOG = programText(new URL('./check-backlog.sh', import.meta.url));
const BACKLOG_PROGRAM = '/usr/local/lib/rolecall/log-shipping-backlog';

/** Ships a host's journal to collectors, and queues messages until they are acknowledged. */
export const logShipping = defineRole({
  name: 'log-shipping',
  needs: { families: { debian: 'tested' } },
  params,
  ...detectSystemRsyslog,
  resources: ({ params, host, decided }) => [
    ...instance({
      name: NAME,
      does: 'Ships the journal to collectors',
      host,
      decided,
      tls: params.collectors.some(({ tls }) => tls !== undefined) ? 'client' : undefined,
      configuration: configuration(params, host.name),
    }),
    directory('/usr/local/lib/rolecall'),
    file(BACKLOG_PROGRAM, { content: CHECK_BACKLOG, mode: 0o755 }),
    timer(`${NAME}-backlog`, { argv: [BACKLOG_PROGRAM, `${spoolOf(NAME)}/journal`], calendar: '*:0/15' }),
  ],
  probe: () => ask.unit(`${NAME}.service`),
  clusterProbe: ({ params: { collectors } }) =>
    ask.command(['bash', '-c', REACHED, 'bash', ...collectors.flatMap(({ address, port }) => [address, `${port}`])], {
      timeoutMs: 10_000,
      until: ({ exitCode }) => {
        const unreachable = collectors[exitCode - 10];
        return unreachable === undefined
          ? true
          : passWithWarning(
              `the collector ${hostPort(unreachable.address, unreachable.port)} is not responding: messages are queued on this host`,
            );
      },
    }),
});
