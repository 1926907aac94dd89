import { type Host, RoleError } from '@rolecall/roles';
import { encryptionSettings } from './encryption.ts';
import { heapOf } from './heap.ts';
import { exporterOptions } from './metrics.ts';
import type { Params } from './params.ts';
import { ACCOUNT, DATA, NODE } from './paths.ts';
import { seriesOf } from './versions.ts';

type Settings = Readonly<Record<string, unknown>>;

const clientAddress = ({ address }: Host, { clientsOn }: Params): Settings =>
  clientsOn === 'all'
    ? { rpc_address: address.includes(':') ? '::' : '0.0.0.0', broadcast_rpc_address: address }
    : { rpc_address: address };

/** Returns the cassandra.yaml settings that the role manages. Seeds are added at each start. */
const owned = (host: Host, params: Params): Settings => ({
  cluster_name: params.cluster,
  num_tokens: params.tokens,
  partitioner: `org.apache.cassandra.dht.${params.partitioner}`,
  endpoint_snitch: params.snitch,
  listen_address: host.address,
  ...clientAddress(host, params),
  storage_port: params.ports.peer,
  native_transport_port: params.ports.client,
  authenticator: params.authenticator,
  authorizer: params.authorizer,
  role_manager: 'CassandraRoleManager',
  ...encryptionSettings(params),
  data_file_directories: params.directories.data,
  commitlog_directory: params.directories.commitlog,
  saved_caches_directory: params.directories.savedCaches,
  hints_directory: params.directories.hints,
  cdc_raw_directory: params.directories.cdc,
});

/** Returns the defaults that a site may override. */
export function defaultSettings(params: Params): Settings {
  const { commitlog_sync: sync = 'periodic', commitlog_sync_period_in_ms: period } = params.settings;
  // Cassandra rejects a period in other modes, and a setting that is given under both of its names.
  const needsPeriod = sync === 'periodic' && period === undefined;
  const ofSeries = Object.entries(seriesOf(params).defaults);
  return {
    commitlog_sync: 'periodic',
    // On disk failure, stop the member so that it does not serve reads without its data.
    disk_failure_policy: 'stop',
    commit_failure_policy: 'stop',
    auto_snapshot: true,
    ...Object.fromEntries(ofSeries.filter(([key]) => needsPeriod || !key.startsWith('commitlog_sync_period'))),
  };
}

/** Settings that are computed at each start. */
const AT_START = ['seed_provider', 'auto_bootstrap', 'allocate_tokens_for_local_replication_factor'];

/** Renders cassandra.yaml without the seeds. Each line holds one key and its value as JSON, which is valid YAML. */
export function configText(host: Host, params: Params): string {
  const own = owned(host, params);
  const reserved = Object.keys(params.settings).find((key) => key in own || AT_START.includes(key));
  if (reserved !== undefined) {
    throw new RoleError(
      'bad_params',
      `settings: ${reserved} is managed by the role, which sets it automatically or from a parameter`,
    );
  }
  const lines = Object.entries({ ...defaultSettings(params), ...own, ...params.settings }).map(
    ([key, value]) => `${key}: ${JSON.stringify(value)}`,
  );
  return ['# Written by Rolecall.', ...lines.sort(), ''].join('\n');
}

/**
 * JDK internals that Cassandra needs on Java 11 and 17. From upstream's jvm11-server.options and jvm17-server.options.
 */
export const MODULES = [
  '-Djdk.attach.allowAttachSelf=true',
  ...['java.base/jdk.internal.misc', 'java.base/jdk.internal.ref', 'java.base/sun.nio.ch', 'java.base/java.lang.ref']
    .concat(['java.management.rmi/com.sun.jmx.remote.internal.rmi', 'java.rmi/sun.rmi.registry'])
    .concat(['java.rmi/sun.rmi.server', 'java.sql/java.sql', 'jdk.unsupported/sun.misc'])
    .map((name) => `--add-exports=${name}=ALL-UNNAMED`),
  ...['java.base/java.lang.module', 'java.base/jdk.internal.loader', 'java.base/jdk.internal.ref']
    .concat(['java.base/jdk.internal.reflect', 'java.base/jdk.internal.math', 'java.base/jdk.internal.module'])
    .concat(['java.base/jdk.internal.util.jar', 'jdk.management/com.sun.management.internal', 'java.base/sun.nio.ch'])
    .concat(['java.base/java.io', 'java.base/java.lang', 'java.base/java.lang.reflect', 'java.base/java.util'])
    .concat(['java.base/java.util.concurrent', 'java.base/java.util.concurrent.atomic', 'java.base/java.nio'])
    .concat(['java.rmi/sun.rmi.transport.tcp'])
    .map((name) => `--add-opens=${name}=ALL-UNNAMED`),
];

const modulesFor = ({ java }: Params): readonly string[] => (java.version === 8 ? [] : MODULES);

/** Renders the server's JVM options, one per line. JMX listens on loopback only. */
export const optionsText = (host: Host, params: Params): string => {
  const heap = heapOf(host, params);
  return [
    '-ea',
    `-Xms${heap}M`,
    `-Xmx${heap}M`,
    '-Xss512k',
    '-XX:+UseG1GC',
    '-XX:MaxGCPauseMillis=300',
    '-XX:InitiatingHeapOccupancyPercent=70',
    '-XX:+ParallelRefProcEnabled',
    '-XX:+AlwaysPreTouch',
    '-XX:+PerfDisableSharedMem',
    '-XX:+ExitOnOutOfMemoryError',
    `-Djava.net.preferIPv4Stack=${!host.address.includes(':')}`,
    '-Dio.netty.tryReflectionSetAccessible=true',
    '-Dcassandra-foreground=yes',
    `-Dcassandra.jmx.local.port=${params.ports.jmx}`,
    `-Dcassandra.storagedir=${DATA}`,
    `-Dcassandra.logdir=${DATA}/log`,
    ...modulesFor(params),
    ...exporterOptions(host, params),
    ...params.jvm,
    '',
  ].join('\n');
};

/** Renders nodetool's JVM options, tuned for short runs by users who have no write access. */
export const toolOptionsText = (params: Params): string =>
  [
    '-Xmx128M',
    '-XX:+UseSerialGC',
    '-XX:TieredStopAtLevel=1',
    '-XX:+PerfDisableSharedMem',
    '-Djava.net.preferIPv4Stack=true',
    '-Dcassandra.storagedir=/tmp',
    // Stop nodetool from writing a command history.
    '-Duser.home=/dev/null',
    // Saves a third of the start time. Later Java versions print a warning for it.
    ...(params.java.version <= 11 ? ['-XX:-BytecodeVerificationRemote'] : []),
    ...seriesOf(params).toolOptions,
    ...modulesFor(params),
    '',
  ].join('\n');

/** Logs to stdout, which goes to the journal. */
export const LOGBACK_TEXT = `<configuration>
  <appender name="STDOUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%-5level [%thread] %F:%L - %msg%n</pattern></encoder>
  </appender>
  <root level="INFO"><appender-ref ref="STDOUT"/></root>
</configuration>
`;

export const TOOL_LOGBACK_TEXT = `<configuration>
  <root level="OFF"/>
</configuration>
`;

/** Returns all of Cassandra's directories. Each may be a separate file system. */
export const allDirectories = ({
  directories: { data, commitlog, hints, savedCaches, cdc },
}: Params): readonly string[] => [...new Set([...data, commitlog, hints, savedCaches, cdc])];

/**
 * Renders the unit. It counts as started once it accepts clients, so a rolling restart waits for each member. A first
 * start is followed by `settle`.
 */
export const unitText = (params: Params): string => `[Unit]
Description=Cassandra
After=network-online.target
Wants=network-online.target
# Never on the empty folders below a file system that is not there.
RequiresMountsFor=${allDirectories(params).join(' ')}

[Service]
Type=exec
User=${ACCOUNT}
Group=${ACCOUNT}
RuntimeDirectory=cassandra
RuntimeDirectoryMode=0750
ExecStartPre=+${NODE} prepare
ExecStart=${NODE} run
ExecStartPost=${NODE} wait
Restart=on-failure
RestartSec=5
# Nothing to start from, which another try does not mend.
RestartPreventExitStatus=78
SuccessExitStatus=143
# How long it may stand still, 'wait' knows: large data takes its time.
TimeoutStartSec=1d
TimeoutStopSec=180
KillMode=mixed
LimitNOFILE=${params.openFiles}
LimitMEMLOCK=infinity
LimitNPROC=32768
NoNewPrivileges=yes
PrivateTmp=yes
ProtectHome=yes
ProtectSystem=full

[Install]
WantedBy=multi-user.target
`;

/** Caps the replication factor at the number of members, because further replicas could not be written. */
export const copiesOf = (desired: number, peers: readonly Host[]): number => Math.min(desired, peers.length);

/** Returns the replication factor of the system keyspaces. */
export const systemReplication = ({ replication = 3 }: Pick<Params, 'replication'>): number => replication;
