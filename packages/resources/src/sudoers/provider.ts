import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import type { Completed, Host } from '../contract/host.ts';
import type { Provider } from '../contract/provider.ts';
import { commandFailed, succeeded } from '../host/checked.ts';
import { sudoersPath } from '../host/locations.ts';
import { type OwnFileState, ownFile, requireValidator } from '../host/own-file.ts';
import { capturePaths, restorePaths } from '../host/path-prior.ts';
import { textOf } from '../host/regular-file.ts';
import type { SudoersParams } from './resource.ts';

const VISUDO = '/usr/sbin/visudo';
const SUDO_RS = '/usr/lib/cargo/bin/sudo';

/** sudo-rs prefers its own file, if that exists. */
const MAIN_FILES = { sudo: '/etc/sudoers', 'sudo-rs': '/etc/sudoers-rs' };

const INCLUDES_DIRECTORY = /^[ \t]*[#@]includedir[ \t]+"?(\/etc\/)?sudoers\.d\/?"?[ \t]*$/m;

/** A release upgrade can replace sudo with sudo-rs, which rejects some rules that were valid when they were written. */
async function rejections(host: Host, path: string): Promise<readonly DiagnosticText[]> {
  if ((await host.stat(SUDO_RS)) === undefined || (await host.stat(path)) === undefined) return [];
  const completed = await host.query(['visudo', '-c', '-f', path]);
  if (succeeded(completed)) return [];
  const [first] = completed.stderr.trim().split('\n');
  return [
    diagnostic(
      'setting_not_in_effect',
      `sudo rejects the current rules: ${first}`,
      `to see all errors, run: visudo -c -f ${path}`,
    ),
  ];
}

async function findProblems(host: Host, params: SudoersParams): Promise<readonly DiagnosticText[]> {
  const problems = [...(await rejections(host, sudoersPath(params)))];
  for (const [program, path] of Object.entries(MAIN_FILES)) {
    const text = await textOf(host, path);
    if (text !== undefined && !INCLUDES_DIRECTORY.test(text))
      problems.push(
        diagnostic(
          'setting_not_in_effect',
          `${program} ignores these rules, because ${path} lacks the line "@includedir /etc/sudoers.d"`,
          'add that line with visudo',
        ),
      );
  }
  return problems;
}

const file = ownFile<SudoersParams>({
  path: sudoersPath,
  content: ({ content }) => (content.endsWith('\n') ? content : `${content}\n`),
  mode: 0o440,
  validate: ['visudo', '-c', '-f', '{}'],
  needs: { path: VISUDO, packageName: 'sudo' },
  problems: findProblems,
  refuse: requireValidator(VISUDO, 'sudo'),
});

const CHECK_ALL = ['visudo', '-c'];

/** Returns visudo's complaints about specific files. */
const complaints = ({ stdout, stderr }: Completed): readonly string[] =>
  `${stdout}\n${stderr}`.split('\n').filter((line) => line.includes('/etc/sudoers') && !line.endsWith('parsed OK'));

/**
 * Checks the new rules together with all others, since a duplicate alias makes sudo reject everything. On failure,
 * rolls back and throws, unless visudo had the same complaints before (such as another file's mode). Returns true if
 * the rules are still in place, and false if they must be written again.
 */
async function checkWithOtherRules(
  host: Host,
  { name }: SudoersParams,
  rollBack: () => Promise<void>,
): Promise<boolean> {
  const completed = await host.query(CHECK_ALL);
  if (succeeded(completed)) return true;
  await rollBack();
  const before = complaints(await host.query(CHECK_ALL));
  const now = complaints(completed);
  if (now.length > 0 && now.every((line) => before.includes(line))) return false;
  const what = `the rules in ${name} conflict with other sudo rules, so they were reverted`;
  throw commandFailed(what, CHECK_ALL, completed, 'Look for an alias that two files define.');
}

/** Manages sudo rules, and never leaves a file in place that would break sudo. */
export const sudoersProvider: Provider<SudoersParams, OwnFileState> = {
  ...file,
  async write(host, changes) {
    for (const change of changes) {
      const before = await capturePaths(host, [sudoersPath(change.params)]);
      await file.write(host, [change]);
      const isInPlace = await checkWithOtherRules(host, change.params, () => restorePaths(host, before));
      if (!isInPlace) await file.write(host, [change]);
    }
  },
};
