import {
  ask,
  defineRole,
  diagnostic,
  directory,
  file,
  hostPort,
  passWithWarning,
  programText,
  timer,
  unit,
} from '@rolecall/roles';
import { detectSystemRsyslog, instance, spoolOf } from './instance.ts';
import { configuration, NAME } from './shipping-config.ts';
import { params } from './shipping-params.ts';

const REACHED = programText(new URL('./reached.sh', import.meta.url));
const CHECK_BACKLOG = programText(new URL('./check-backlog.sh', import.meta.url));
const CHECK_SIZES = programText(new URL('./check-sizes.sh', import.meta.url));
const REPORT_GAP = programText(new URL('./report-gap.sh', import.meta.url));
const SIZES_PROGRAM = '/usr/local/lib/rolecall/log-shipping-sizes';
const GAP_PROGRAM = '/usr/local/lib/rolecall/log-shipping-gap';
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
    file(SIZES_PROGRAM, { content: CHECK_SIZES, mode: 0o755 }),
    timer(`${NAME}-sizes`, { argv: [SIZES_PROGRAM, `${spoolOf(NAME)}/sizes-checked`], calendar: '*:07' }),
    file(GAP_PROGRAM, { content: REPORT_GAP, mode: 0o755 }),
    // A drop-in, so that adding it causes no restart.
    unit(`${NAME}.service`, {
      dropIn: 'report-gap',
      content: `[Service]\nExecStartPre=-${GAP_PROGRAM} ${spoolOf(NAME)}\n`,
    }),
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
              diagnostic(
                'log_collector_down',
                `the collector ${hostPort(unreachable.address, unreachable.port)} is not responding: messages are queued on this host`,
              ),
            );
      },
    }),
});
