import { ask, defineRole, timer } from '@rolecall/roles';
import { collectorConfiguration, FOLDER, NAME } from './collector-config.ts';
import { params, USUAL_PORT } from './collector-params.ts';
import { detectSystemRsyslog, instance } from './instance.ts';

/** Receives messages from `log-shipping` and writes one file per host per day. */
export const logCollector = defineRole({
  name: 'log-collector',
  params,
  needs: {
    families: { debian: 'tested' },
    listens: [{ name: 'messages', port: USUAL_PORT, param: 'port', unit: `${NAME}.service`, from: ['log-shipping'] }],
  },
  ...detectSystemRsyslog,
  // Every version of rsyslog writes the same plain files.
  storesData: false,
  data: () => ({
    name: NAME,
    unit: `${NAME}.service`,
    paths: [FOLDER],
    // A directory whose files have all expired is still the right one.
    hasData: ['test', '-d', FOLDER],
    advice: 'Mount the disk with the collected logs again. Until then, hosts queue their messages.',
  }),
  resources: ({ params, host, decided }) => [
    ...instance({
      name: NAME,
      does: 'Collects the messages of hosts',
      host,
      decided,
      tls: params.tls ? 'server' : undefined,
      configuration: collectorConfiguration(params),
    }),
    timer('log-collector-old', {
      argv: [
        'find',
        FOLDER,
        '-mindepth',
        '1',
        '!',
        '-name',
        '.rolecall-*',
        '(',
        '-type',
        'f',
        '-mtime',
        `+${params.days}`,
        '-o',
        '-type',
        'd',
        '-empty',
        ')',
        '-delete',
      ],
      calendar: 'daily',
      catchUp: true,
    }),
  ],
  probe: ({ params: { port } }) => ask.tcp(port),
  outputs: ({ params: { port, tls }, host }) => ({
    address: host.address,
    port,
    ...(tls ? { tls: { name: host.name } } : {}),
  }),
});
