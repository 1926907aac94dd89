import { afterRemoval } from './after-removal.ts';
import type { Declared } from './declared.ts';
import { RELOAD_APPARMOR } from './generated/programs.ts';
import { command, file } from './kinds.ts';

/**
 * Adds a block of rules to `/etc/apparmor.d/local/PROFILE`, and reloads the profile without restarting its program.
 * `profile` is both its name and its file's. It need not exist yet, so the rules can precede the package that has it.
 * Declare them only on hosts with AppArmor.
 *
 * @example
 *   apparmorRules('mosquitto', { name: 'broker', rules: ['/srv/broker/** rwk,'] })
 */
export function apparmorRules(
  profile: string,
  options: {
    /** The name of the block, which must be unique on the host. */
    readonly name: string;
    readonly rules: readonly string[];
    /** Keeps the rules when the role is removed. */
    readonly remove?: 'keep';
  },
): readonly Declared[] {
  const { name, rules, remove } = options;
  const reload = ['sh', '-c', RELOAD_APPARMOR, 'reload-apparmor', profile];
  const local = file(`/etc/apparmor.d/local/${profile}`, {
    blocks: { [name]: `${rules.join('\n')}\n` },
    ...(remove && { remove }),
  });
  return [
    ...(remove === 'keep' ? [] : afterRemoval(`${name}-apparmor-${profile}`, reload)),
    local,
    command(`reload the AppArmor profile ${profile} for ${name}`, {
      argv: reload,
      runOn: [local],
      onInterrupted: 'rerun',
    }),
  ];
}
