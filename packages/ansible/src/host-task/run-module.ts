import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { type Host, ResourceError } from '@rolecall/roles/provider';
import { JinjaError } from '../jinja/error.ts';
import { type Dict, isDict, textOf } from '../jinja/values.ts';
import type { ModuleRequest } from './module-request.ts';
import type { Store } from './store.ts';
import { runWithoutPython } from './without-python.ts';

/** Stands for the path of a request's `file` in the module's arguments. run-task.py replaces it. */
export const FILE_PLACEHOLDER = '\u{E002}file\u{E002}';

/** Parses the last line that is a JSON object, because libraries may print other output. */
export function resultIn(output: string): Dict | undefined {
  for (const line of output.split('\n').toReversed()) {
    try {
      const parsed = line.startsWith('{') ? JSON.parse(line) : undefined;
      if (isDict(parsed)) return parsed;
    } catch {
      // Try the previous line.
    }
  }
  return undefined;
}

/** Ansible's action plugin checks `creates` for this module. */
async function isUnpacked(host: Host, { module, args }: ModuleRequest): Promise<boolean> {
  if (module !== 'unarchive' || args.creates === undefined) return false;
  const path = textOf(args.creates);
  if (!path.startsWith('/')) throw new JinjaError('unsupported', `\`creates\` must be an absolute path: ${path}`);
  return (await host.query(['test', '-e', path])).exitCode === 0;
}

/** Returns the input of run-task.py. Without a file for the result, the module runs in check mode and prints it. */
export function inputOf(
  { args, environment, user, file, noLog, action, interpreter, login, checkMode = false, diff = false }: ModuleRequest,
  packed: object | undefined,
  result?: string,
): string {
  const isCheck = result === undefined;
  const all = {
    ...args,
    _ansible_check_mode: isCheck || checkMode,
    _ansible_no_log: noLog,
    _ansible_diff: isCheck || diff,
  };
  return JSON.stringify({ ...packed, arguments: all, environment, user, file, action, interpreter, login, result });
}

/** Runs a module and returns its result. A module that crashes or times out has a failed result, as in Ansible. */
export async function runModule(
  host: Host,
  store: Store,
  request: ModuleRequest,
  warn: (warning: DiagnosticText) => void,
): Promise<Dict> {
  const { module, args, timeoutMs } = request;
  if (await isUnpacked(host, request)) return { changed: false, skipped: true, msg: `${args.creates} exists` };
  const packed = await store.read(`module-${module}`);
  if (packed === undefined) {
    throw new ResourceError('unknown_state', `the module ${module} is not on this host`, { hint: 'Apply again.' });
  }
  const input = inputOf(request, JSON.parse(packed), store.pathOf('result'));
  await store.remove('result');
  const argv = ['python3', '-I', store.pathOf('launcher')];
  const { exitCode, stderr, timedOut, backgroundNotice } = await host.run({ argv, input, timeoutMs });
  const notify = (notice: string) => warn(diagnostic('background_programs_stopped', notice));
  const lacksPython = exitCode === 127 || exitCode === 203 || stderr.includes("need Python's standard library");
  const plain = lacksPython ? await runWithoutPython(host, request, notify) : undefined;
  if (plain !== undefined) return plain;
  if (backgroundNotice !== undefined) notify(backgroundNotice);
  const output = (await store.read('result')) ?? stderr;
  await store.remove('result');
  const period = timeoutMs / 1000;
  if (timedOut) return { failed: true, msg: `Task failed: Timed out after ${period} second(s).`, timedout: { period } };
  const lastLines = output.trim().split('\n').slice(-5).join('\n');
  const { invocation: _, ...result } = resultIn(output) ?? { failed: true, msg: `no result: ${lastLines}` };
  return result;
}
