import { Command } from 'commander';
import { commands } from '../../src/commands.ts';
import type { Context } from '../../src/context.ts';
import { documentedCommands } from '../../src/options/aliases.ts';
import { sharedOptionsSection } from './shared-options.ts';

const CONTEXT: Context = { stdout: process.stdout, stderr: process.stderr, environment: {}, options: {} };

/** Generates the page that lists every command with its `--help` output. */
export async function commandPage(): Promise<string> {
  const program = new Command('controller').enablePositionalOptions().helpCommand(false);
  const parts: string[] = [];
  for (const { name, summary, load } of commands) {
    const command = program.command(name).description(summary).configureHelp({ helpWidth: 100 });
    (await load()).define(command, CONTEXT);
    const help = [command, ...documentedCommands(command)].map(
      (cmd) => `\`\`\`\n${cmd.configureHelp({ helpWidth: 100 }).helpInformation()}\`\`\`\n`,
    );
    parts.push(`## ${name}\n\n${help.join('\n')}`);
  }
  return `# Commands\n\nGenerated from the command definitions by \`npm run generate\`. \`rolecall\` is another name for \`controller\`.\n\n${[...parts, sharedOptionsSection()].join('\n')}`;
}
