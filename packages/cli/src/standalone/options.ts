import { ControllerError } from '@rolecall/protocol/controller-error';
import { type Command, Option } from 'commander';
import { RefusedError } from '../client/client.ts';
import type { Context } from '../context.ts';
import { loginOptions } from '../enroll/ssh-options.ts';
import { familiarOption } from '../options/familiar-options.ts';
import type { StandaloneCommand, StandaloneOptions } from './request.ts';

const GROUP = 'Without a controller:';

/** Adds `--ssh`, `--local` and the options that go with them. */
export function standaloneOptions(command: Command, { isApply = false } = {}): Command {
  const image = new Option('--image', 'with --local: leave no agent, identity or state, for building a machine image');
  const replace = new Option(
    '--replace <host>',
    'accept a rebuilt, restored or foreign machine as this host; may be repeated',
  )
    .argParser((host: string, earlier: readonly string[] = []) => [...earlier, host])
    .conflicts(['check', 'image']);
  const options = [
    new Option('--ssh', "reach the site's hosts through SSH, with a temporary controller").conflicts('local'),
    new Option('--local', 'work on this machine, with a temporary controller'),
    new Option('--host <name>', "with --local: this machine's name in the site"),
    ...(isApply ? [image, replace] : []),
    ...loginOptions(),
  ];
  for (const option of options) command.addOption(option.helpGroup(GROUP));
  return command;
}

/** Runs a command against the configured controller, or against a temporary one if the options ask for that. */
export async function runCommand(
  context: Context,
  options: StandaloneOptions,
  command: StandaloneCommand,
): Promise<number> {
  checkUsage(options);
  if ((options.ssh ?? options.local) === undefined) return command.action(context);
  if (options.local && process.platform !== 'linux')
    throw new ControllerError('usage', '--local needs Linux, because it runs the agent on this machine', {
      hint: 'use --ssh to work on Linux hosts from here',
    });
  const { runStandalone } = await import('./run-standalone.ts');
  return runStandalone(context, options, command).catch((error: unknown) => {
    throw error instanceof RefusedError ? withStandaloneAdvice(error) : error;
  });
}

/** The controller's errors suggest commands, which reach a temporary controller only with `--standalone`. */
const withStandaloneAdvice = ({ fault }: RefusedError): RefusedError =>
  new RefusedError(
    JSON.parse(
      JSON.stringify(fault).replace(/controller (?=(secrets|packs|artifacts|locks) [a-z])/g, '$&--standalone '),
    ),
  );

function checkUsage(options: StandaloneOptions): void {
  const refuse = (message: string): never => {
    throw new ControllerError('usage', message);
  };
  if (options.local === undefined && (options.host ?? options.image) !== undefined)
    refuse(`${options.image ? '--image' : '--host'} requires --local`);
  const isStandalone = (options.ssh ?? options.local) === true;
  if (options.replace !== undefined && !isStandalone) refuse('--replace requires --ssh or --local');
  const needsServer = (options.detach && '--detach') || (options.askApproval && '--ask-approval');
  if (needsServer && isStandalone)
    refuse(`${needsServer} needs a controller that keeps running; omit --ssh and --local`);
  if (options.ssh) return;
  const isGiven = (option: Option) => Reflect.get(options, option.attributeName()) !== undefined;
  const stray = loginOptions().find((option) => isGiven(option) && !(options.local && option.long?.includes('sudo')));
  if (stray === undefined) return;
  const hint = familiarOption(stray.short ?? stray.long ?? '');
  throw new ControllerError(
    'usage',
    `${stray.long} requires --ssh`,
    hint === undefined ? {} : { hint: `without it, ${hint}` },
  );
}
