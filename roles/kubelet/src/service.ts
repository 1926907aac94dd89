import { assert, type Declared, file, type Host, liveSettings, service, unit, wait } from '@rolecall/roles';
import type { NodeParams } from './params.ts';
import { KUBELET_SETTINGS, RELEASE, RESET_CHECKPOINTS } from './paths.ts';
import { LIVE_SETTINGS_PROGRAM, RESET_CHECKPOINTS_PROGRAM } from './programs.ts';

/** Part of the unit, so that it also covers a rollback. Adding it causes no restart. */
export const checkpointReset = (): readonly Declared[] => [
  file(RESET_CHECKPOINTS, { content: RESET_CHECKPOINTS_PROGRAM, mode: 0o755 }),
  unit('kubelet.service', {
    dropIn: 'rolecall-checkpoints',
    content: `[Service]\nExecStartPre=-${RESET_CHECKPOINTS}\n`,
  }),
];

/** The keys of these tables are not field names, and kubelet validates them. */
const VALIDATED_TABLE = /^(eviction\w+|\w+Reserved|featureGates)$/;

function nestedNameWarning(settings: NodeParams['settings']): readonly Declared[] {
  const isTable = (value: unknown): boolean => typeof value === 'object' && value !== null;
  const hasFields = Object.entries(settings).some(
    ([name, value]) => !VALIDATED_TABLE.test(name) && [value].flat().some(isTable),
  );
  const warning = 'nested names in `settings` are not checked, and kubelet ignores misspelt ones';
  return hasFields ? [assert('nested kubelet settings', { path: '/', warning, hint: warning })] : [];
}

/** Runs kubelet, and returns to its previous settings if it rejects the new ones. */
export function kubeletService({ release, cgroups, settings }: NodeParams, host?: Host): readonly Declared[] {
  const access = JSON.stringify([settings.authentication, settings.authorization, settings.readOnlyPort]);
  const names = Object.keys({ systemReserved: true, ...settings });
  return [
    service('kubelet', {
      enabled: true,
      running: true,
      restartOn: [
        `artifact:${RELEASE}`,
        `file:${KUBELET_SETTINGS}`,
        'unit:kubelet.service',
        'unit:kubelet.service.d/rolecall.conf',
      ],
      undoFailedRestart: { unlessChanged: [release.version, cgroups, access] },
    }),
    ...(host === undefined ? [] : [wait('kubelet responds', { host: host.address, port: 10_250, timeoutMs: 120_000 })]),
    ...nestedNameWarning(settings),
    liveSettings('kubelet', {
      expected: Object.fromEntries(names.map((name) => [name, 'used'])),
      command: ['sh', '-c', LIVE_SETTINGS_PROGRAM, 'live-settings', ...names],
      waitingFor: 'you to remove its flag from /var/lib/kubelet/kubeadm-flags.env and restart kubelet',
    }),
  ];
}
