import { command, type Declared, type Host, shellScript } from '@rolecall/roles';
import { sharedSettings, sharedText } from './config.ts';
import type { Params } from './params.ts';
import { ACCOUNT, CLIENT, SERVER } from './paths.ts';
import { type Pool, poolOf } from './pools.ts';

/** The text of trial.sh. */
export const TRIAL_PROGRAM: string = shellScript(new URL('./trial.sh', import.meta.url));

/**
 * All members restart together for a new release, settings or root account, so none of them can go first as a canary.
 * MinIO has no command that checks a configuration. Instead, each host starts a throwaway server while it is staged.
 */
export function trialStart(host: Host, pools: readonly Pool[], params: Params): Declared {
  const { release, client, root, allowDowngrade } = params;
  const programs = [`${SERVER}/${release.version}/minio`, `${CLIENT}/${client.version}/mc`];
  return command('check the release and settings with a trial server', {
    argv: ['sh', '-c', TRIAL_PROGRAM, 'trial', ...programs, String(poolOf(pools, host).setSize)],
    user: ACCOUNT,
    environment: {
      ...sharedSettings(params, pools),
      SETTINGS_FILE: sharedText(params, pools),
      ROOT_USER: `${root.user}`,
      ROOT_PASSWORD: `${root.password}`,
      ALLOW_DOWNGRADE: String(allowDowngrade),
    },
    changesNothing: true,
    onInterrupted: 'rerun',
  });
}
