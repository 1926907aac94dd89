import type { RawAnswers } from '@rolecall/roles';
import { type Program, ProgramError, systemContext } from '@rolecall/roles/program';
import type { Context } from '../host/session.ts';
import type { NodeSettings } from '../host/settings.ts';

/** Moves the role's directories into a test's folder. */
export const relocate = (text: string, folder: string): string =>
  text.replaceAll(/\/etc\/elasticsearch|\/var\/lib|\/usr\/local\/(sbin|lib\/rolecall)/g, folder);

export const tasksOf = ({ queries, actions }: Program<NodeSettings>) =>
  new Map(Object.entries({ ...queries, ...actions }));

/** Runs a task with real sockets, files and commands, as if `folder` were its host. */
export async function runTask(
  program: Program<NodeSettings>,
  [name = '', ...args]: readonly string[],
  settings: NodeSettings,
  folder: string,
): Promise<RawAnswers['command']> {
  const task = tasksOf(program).get(name);
  if (task === undefined) throw new Error(`unknown task ${name}`);
  const [stdout, stderr]: [string[], string[]] = [[], []];
  const system = systemContext(settings, args);
  const local = (text: string): string => relocate(text, folder);
  const context: Context = {
    ...system,
    files: {
      read: (path) => system.files.read(local(path)),
      write: (path, ...rest) => system.files.write(local(path), ...rest),
      remove: (path) => system.files.remove(local(path)),
    },
    run: async (argv, options) =>
      argv[0] === 'systemctl' ? { exitCode: 0, stdout: '0\n', stderr: '' } : system.run(argv.map(local), options),
    print: (line) => void stdout.push(`${line}\n`),
    warn: (message) => void stderr.push(`warning: ${message}\n`),
  };
  let exitCode: number;
  try {
    exitCode = (await task(context)) === false ? 1 : 0;
  } catch (error) {
    if (!(error instanceof ProgramError)) throw error;
    stderr.push(`${error.message}\n`);
    exitCode = error.exitCode;
  }
  return { exitCode, stdout: stdout.join(''), stderr: stderr.join('') };
}
