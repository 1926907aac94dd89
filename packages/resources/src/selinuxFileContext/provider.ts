import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import { readAccounts } from '../host/accounts.ts';
import { commandFailed, succeeded } from '../host/checked.ts';
import { predictedFailure } from '../host/predicted-failure.ts';
import { changePolicy, localSettingProvider } from '../selinux/local-setting.ts';
import { define } from '../selinux/semanage.ts';
import type { SelinuxFileContextParams } from './resource.ts';

const patternOf = (path: string): string => `${path.replace(/[.+]/g, '\\$&')}(/.*)?`;

async function typeFrom(host: Host, command: readonly string[], path: string): Promise<string | undefined> {
  const completed = await host.query([...command, path]);
  if (succeeded(completed)) return completed.stdout.trim().split(':')[2];
  throw commandFailed(`reading the SELinux label of ${path} failed`, [...command, path], completed);
}

const policyType = (host: Host, path: string) => typeFrom(host, ['matchpathcon', '-n'], path);

const deleteRule = (host: Host, path: string): Promise<unknown> =>
  changePolicy(host, `deleting the file context of ${path} failed`, [
    'semanage',
    'fcontext',
    '--delete',
    patternOf(path),
  ]);

const currentType = async (host: Host, path: string): Promise<string | undefined> =>
  (await host.stat(path)) && typeFrom(host, ['stat', '--dereference', '--format=%C'], path);

/**
 * restorecon skips customizable types, which protects the volumes of containers and VMs below the path. If the path
 * itself kept such a type and `mustGo` selects it, only the files with that type are forced.
 */
async function relabel(host: Host, path: string, mustGo: (type: string) => boolean): Promise<void> {
  const what = `relabeling ${path} failed`;
  await changePolicy(host, what, ['restorecon', '-R', '-i', path]);
  const kept = await currentType(host, path);
  if (kept !== undefined && mustGo(kept))
    await changePolicy(host, what, ['find', path, '-context', `*:${kept}:*`, '-exec', 'restorecon', '-F', '{}', '+']);
}

/** A large tree must not hold up every plan. */
const CHECK_SECONDS = 10;

/** Warns about files with another label. They are not relabeled, because someone may have set it on purpose. */
async function checkLabels(host: Host, { path }: SelinuxFileContextParams): Promise<readonly DiagnosticText[]> {
  const result = await host.query(['timeout', `${CHECK_SECONDS}`, 'restorecon', '-nvRi', path]).catch(() => undefined);
  const [, file] = /^Would relabel (.*) from /m.exec(result?.stdout ?? '') ?? [];
  if (file !== undefined)
    return [
      diagnostic(
        'setting_not_in_effect',
        `${file} has another label`,
        `to relabel all such files, run: restorecon -R ${path}`,
      ),
    ];
  return result?.exitCode === 0
    ? []
    : [
        diagnostic(
          'check_skipped',
          `could not check all labels within ${CHECK_SECONDS} s`,
          `run: restorecon -nvR ${path}`,
        ),
      ];
}

/** A local rule overrides the policy's rule for `.ssh`. */
async function lockoutRisk(host: Host, path: string, type: string): Promise<string | undefined> {
  for (const { name, home } of type === 'ssh_home_t' ? [] : await readAccounts(host)) {
    const keys = `${home}/.ssh`;
    if (`${keys}/`.startsWith(`${path}/`) && (home.startsWith('/home/') || (await host.stat(keys)) !== undefined))
      return `Relabeling ${path} would include ${keys}, which can lock ${name} out`;
  }
  return undefined;
}

/** Manages SELinux file contexts, and keeps the existing files in line with them. */
export const selinuxFileContextProvider = localSettingProvider<SelinuxFileContextParams>({
  file: 'file_contexts.local',
  desired: ({ type }) => type,
  valueIn: ([pattern, context], { path }) => (pattern === patternOf(path) ? context?.split(':')[2] : undefined),
  isInEffect: async (host, { path }, type) =>
    (await policyType(host, path)) === type &&
    ((await host.stat(path)) === undefined || (await currentType(host, path)) === type),
  check: checkLabels,
  async affects(host, { params: { path, type }, going, back }) {
    const risk = going || back !== undefined ? undefined : await lockoutRisk(host, path, type);
    return risk === undefined ? [] : [predictedFailure(risk)];
  },
  async set(host, { path }, type, stored) {
    const risk = await lockoutRisk(host, path, type);
    if (risk !== undefined)
      throw new ResourceError('selinux_lockout', `${risk}.`, {
        hint: 'Name only the directories that the service needs.',
      });
    const isOverridden = stored !== undefined && (await policyType(host, path)) !== stored;
    if (isOverridden) await deleteRule(host, path);
    if (isOverridden || stored !== type)
      await define(host, `setting the file context of ${path} failed`, 'fcontext', ['--type', type, patternOf(path)]);
    await relabel(host, path, (kept) => kept !== type);
  },
  async unset(host, { path, type }) {
    await deleteRule(host, path);
    await relabel(host, path, (kept) => kept === type);
  },
});
