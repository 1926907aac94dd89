import type { Host } from '../contract/host.ts';
import { commandFailed, succeeded } from '../host/checked.ts';
import { changePolicy, localSettingProvider } from '../selinux/local-setting.ts';
import { define } from '../selinux/semanage.ts';
import type { SelinuxFileContextParams } from './resource.ts';

const patternOf = (path: string): string => `${path.replace(/[.+]/g, '\\$&')}(/.*)?`;

async function typeFrom(host: Host, command: readonly string[], path: string): Promise<string | undefined> {
  const completed = await host.query([...command, path]);
  if (succeeded(completed)) return completed.stdout.trim().split(':')[2];
  throw commandFailed(`Reading the SELinux label of ${path} failed`, [...command, path], completed);
}

const policyType = (host: Host, path: string) => typeFrom(host, ['matchpathcon', '-n'], path);

const deleteRule = (host: Host, path: string): Promise<unknown> =>
  changePolicy(host, `Deleting the file context of ${path} failed`, [
    'semanage',
    'fcontext',
    '--delete',
    patternOf(path),
  ]);

/** Without -F, restorecon skips customizable types, such as that of a rule that was just changed. */
async function relabel(host: Host, path: string): Promise<void> {
  await changePolicy(host, `Relabeling ${path} failed`, ['restorecon', '-R', '-F', '-i', path]);
}

/** Manages SELinux file contexts, and keeps the existing files in line with them. */
export const selinuxFileContextProvider = localSettingProvider<SelinuxFileContextParams>({
  file: 'file_contexts.local',
  desired: ({ type }) => type,
  valueIn: ([pattern, context], { path }) => (pattern === patternOf(path) ? context?.split(':')[2] : undefined),
  isInEffect: async (host, { path }, type) =>
    (await policyType(host, path)) === type &&
    ((await host.stat(path)) === undefined ||
      (await typeFrom(host, ['stat', '--dereference', '--format=%C'], path)) === type),
  async set(host, { path }, type, stored) {
    const isOverridden = stored !== undefined && (await policyType(host, path)) !== stored;
    if (isOverridden) await deleteRule(host, path);
    if (isOverridden || stored !== type)
      await define(host, `Setting the file context of ${path} failed`, 'fcontext', ['--type', type, patternOf(path)]);
    await relabel(host, path);
  },
  async unset(host, { path }) {
    await deleteRule(host, path);
    await relabel(host, path);
  },
});
