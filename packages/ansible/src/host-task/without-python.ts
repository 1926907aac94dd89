import type { Host } from '@rolecall/roles/provider';
import { type Dict, isList, textOf } from '../jinja/values.ts';
import { text, words } from '../modules/values.ts';
import type { ModuleRequest } from './module-request.ts';

const ARGUMENTS = /^(_raw_params|_uses_shell|argv|chdir|cmd|creates|executable|removes)$/;
/** An absolute path that the module would not expand. */
const PLAIN_PATH = /^\/[^$*?[]*$/;

function argvOf(args: Dict): readonly string[] | undefined {
  const line = text(args, '_raw_params', 'cmd') ?? '';
  if (args._uses_shell) return [text(args, 'executable') ?? '/bin/sh', '-c', line];
  const argv = isList(args.argv) ? args.argv.map(textOf) : words(line);
  return argv.length === 0 || argv.some((word) => /^~|\$/.test(word)) ? undefined : argv;
}

/**
 * Runs a plain command on a host that lacks Python, so that `changed_when` does not make an imported site need it.
 * Returns undefined if only the module can run the task.
 */
export async function runWithoutPython(
  host: Host,
  request: ModuleRequest,
  notify: (backgroundNotice: string) => void,
): Promise<Dict | undefined> {
  const { module, args, user, environment, timeoutMs } = request;
  // The output goes to the run's log, and a direct run promises the environment of a login.
  if (module !== 'command' || request.noLog || request.checkMode || (request.file ?? request.login) !== undefined)
    return undefined;
  const [creates, removes, directory] = ['creates', 'removes', 'chdir'].map((name) => text(args, name));
  const argv = argvOf(args);
  const hasPlainPaths = [creates, removes, directory].every((path) => path === undefined || PLAIN_PATH.test(path));
  if (argv === undefined || !hasPlainPaths || !Object.keys(args).every((name) => ARGUMENTS.test(name)))
    return undefined;
  const skipped = (why: string) => ({ cmd: argv, changed: false, rc: 0, stdout: `skipped, since ${why}`, stderr: '' });
  if (creates !== undefined && (await host.stat(creates)) !== undefined) return skipped(`${creates} exists`);
  if (removes !== undefined && (await host.stat(removes)) === undefined) return skipped(`${removes} does not exist`);
  const ran = await host.run({ argv, user, environment, timeoutMs, directory: directory ?? (user ? '/' : '/root') });
  if (ran.backgroundNotice !== undefined) notify(ran.backgroundNotice);
  if (ran.timedOut) return { failed: true, msg: `Task failed: Timed out after ${timeoutMs / 1000} second(s).` };
  const [stdout, stderr] = [ran.stdout, ran.stderr].map((output) => output.replace(/[\r\n]+$/, ''));
  const rc = ran.exitCode ?? -1;
  return { cmd: argv, changed: true, rc, stdout, stderr, msg: rc === 0 ? '' : 'non-zero return code' };
}
