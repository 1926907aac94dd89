import { type AnsibleOptions, runThroughAgents } from '../ansible/run-through-agents.ts';
import type { Define } from '../define.ts';

const EXAMPLES = `
Put these options before Ansible's. The exit code is Ansible's.

Examples:
  controller ansible-playbook -i production site.yml --check
  controller ansible tier_web -m ping`;

/** `controller ansible` and `controller ansible-playbook`: run the Ansible program of that name through the agents. */
export const define: Define = (command, context) => {
  const program = command.name() === 'ansible' ? 'ansible' : 'ansible-playbook';
  command
    .argument('<args...>', `the arguments for ${program}`)
    .option('--override-window <reason>', 'run during a freeze or outside a maintenance window')
    .option('--allow-ssh', 'let hosts that set ansible_connection=ssh bypass the agents')
    .option('--match-names', 'match hosts by name, even if their addresses differ')
    .allowUnknownOption()
    .passThroughOptions()
    .addHelpText('after', EXAMPLES)
    .action(async (args: string[], options: Omit<AnsibleOptions, 'program' | 'args'>) => {
      process.exitCode = await runThroughAgents(context, { ...options, program, args });
    });
};
