import { absentProvider } from './absent/provider.ts';
import { alternativesProvider } from './alternatives/provider.ts';
import { aptRepositoryProvider } from './aptRepository/provider.ts';
import { artifactProvider } from './artifact/provider.ts';
import { assertProvider } from './assert/provider.ts';
import { authorizedKeyProvider } from './authorizedKey/provider.ts';
import { certificateProvider } from './certificate/provider.ts';
import { commandProvider } from './command/provider.ts';
import { composeProvider } from './compose/provider.ts';
import { containerProvider } from './container/provider.ts';
import type { AnyProvider } from './contract/provider.ts';
import { cronProvider } from './cron/provider.ts';
import { directoryProvider } from './directory/provider.ts';
import { dnfModuleProvider } from './dnfModule/provider.ts';
import { dnfRepositoryProvider } from './dnfRepository/provider.ts';
import { dnsRecordProvider } from './dnsRecord/provider.ts';
import { exclusiveProvider } from './exclusive/provider.ts';
import { fileProvider } from './file/provider.ts';
import { filesystemProvider } from './filesystem/provider.ts';
import { firewallProvider } from './firewall/provider.ts';
import { gitProvider } from './git/provider.ts';
import { groupProvider } from './group/provider.ts';
import { guardedFileProvider } from './guardedFile/provider.ts';
import { hostnameProvider } from './hostname/provider.ts';
import { hostsEntryProvider } from './hostsEntry/provider.ts';
import { hugepagesProvider } from './hugepages/provider.ts';
import { kernelModuleProvider } from './kernelModule/provider.ts';
import type { KnownKind } from './kinds.ts';
import { limitsProvider } from './limits/provider.ts';
import { linkProvider } from './link/provider.ts';
import { liveSettingsProvider } from './liveSettings/provider.ts';
import { localeProvider } from './locale/provider.ts';
import { logRotateProvider } from './logRotate/provider.ts';
import { mountProvider } from './mount/provider.ts';
import { mysqlDatabaseProvider } from './mysqlDatabase/provider.ts';
import { mysqlGrantProvider } from './mysqlGrant/provider.ts';
import { mysqlUserProvider } from './mysqlUser/provider.ts';
import { packageProvider } from './package/provider.ts';
import { packageUpdatesProvider } from './packageUpdates/provider.ts';
import { postgresDatabaseProvider } from './postgresDatabase/provider.ts';
import { postgresExtensionProvider } from './postgresExtension/provider.ts';
import { postgresGrantProvider } from './postgresGrant/provider.ts';
import { postgresUserProvider } from './postgresUser/provider.ts';
import { pythonEnvProvider } from './pythonEnv/provider.ts';
import { rebootProvider } from './reboot/provider.ts';
import { selinuxBooleanProvider } from './selinuxBoolean/provider.ts';
import { selinuxFileContextProvider } from './selinuxFileContext/provider.ts';
import { selinuxPortProvider } from './selinuxPort/provider.ts';
import { serviceProvider } from './service/provider.ts';
import { sudoersProvider } from './sudoers/provider.ts';
import { swapProvider } from './swap/provider.ts';
import { sysctlProvider } from './sysctl/provider.ts';
import { timerProvider } from './timer/provider.ts';
import { timezoneProvider } from './timezone/provider.ts';
import { unitProvider } from './unit/provider.ts';
import { unmanagedProvider } from './unmanaged/provider.ts';
import { userProvider } from './user/provider.ts';
import { waitProvider } from './wait/provider.ts';

export { ARTIFACT_PREFIX, ARTIFACT_RECORD, type ArtifactRecord, layoutOf, recordedEntries } from './artifact/record.ts';
export { POLICY_RC_D } from './package-manager/apt/transactions.ts';

/** Providers by kind name. A kind without a provider is a compile error. */
export const providers: Readonly<Record<KnownKind, AnyProvider>> = {
  guardedFile: guardedFileProvider,
  swap: swapProvider,
  mount: mountProvider,
  mysqlDatabase: mysqlDatabaseProvider,
  mysqlGrant: mysqlGrantProvider,
  mysqlUser: mysqlUserProvider,
  filesystem: filesystemProvider,
  kernelModule: kernelModuleProvider,
  hugepages: hugepagesProvider,
  reboot: rebootProvider,
  timer: timerProvider,
  firewall: firewallProvider,
  wait: waitProvider,
  liveSettings: liveSettingsProvider,
  assert: assertProvider,
  aptRepository: aptRepositoryProvider,
  dnfModule: dnfModuleProvider,
  dnfRepository: dnfRepositoryProvider,
  selinuxBoolean: selinuxBooleanProvider,
  selinuxFileContext: selinuxFileContextProvider,
  selinuxPort: selinuxPortProvider,
  artifact: artifactProvider,

  alternatives: alternativesProvider,
  authorizedKey: authorizedKeyProvider,
  cron: cronProvider,
  hostname: hostnameProvider,
  hostsEntry: hostsEntryProvider,
  limits: limitsProvider,
  locale: localeProvider,
  logRotate: logRotateProvider,
  sudoers: sudoersProvider,
  timezone: timezoneProvider,
  certificate: certificateProvider,
  command: commandProvider,
  compose: composeProvider,
  container: containerProvider,
  directory: directoryProvider,
  dnsRecord: dnsRecordProvider,
  file: fileProvider,
  group: groupProvider,
  absent: absentProvider,
  unmanaged: unmanagedProvider,
  exclusive: exclusiveProvider,
  link: linkProvider,
  package: packageProvider,
  packageUpdates: packageUpdatesProvider,
  service: serviceProvider,
  sysctl: sysctlProvider,
  unit: unitProvider,
  user: userProvider,
  git: gitProvider,
  postgresDatabase: postgresDatabaseProvider,
  postgresExtension: postgresExtensionProvider,
  postgresGrant: postgresGrantProvider,
  postgresUser: postgresUserProvider,
  pythonEnv: pythonEnvProvider,
};
