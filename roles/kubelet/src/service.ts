import { type Declared, file, type Host, service, unit, wait } from '@rolecall/roles';
import { settingsInEffect } from './live-settings.ts';
import type { NodeParams } from './params.ts';
import { KUBELET_SETTINGS, RELEASE, RESET_CHECKPOINTS } from './paths.ts';
import { RESET_CHECKPOINTS_PROGRAM } from './programs.ts';

/** Part of the unit, so that it also covers a rollback. Adding it causes no restart. */
export const checkpointReset = (): readonly Declared[] => [
  file(RESET_CHECKPOINTS, { content: RESET_CHECKPOINTS_PROGRAM, mode: 0o755 }),
  unit('kubelet.service', {
    dropIn: 'rolecall-checkpoints',
    content: `[Service]\nExecStartPre=-${RESET_CHECKPOINTS}\n`,
  }),
];

/** Runs kubelet, and returns to its previous settings if it rejects the new ones. */
export function kubeletService({ release, cgroups, settings }: NodeParams, host?: Host): readonly Declared[] {
  const access = JSON.stringify([settings.authentication, settings.authorization, settings.readOnlyPort]);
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
    settingsInEffect({ release, settings }),
  ];
}
