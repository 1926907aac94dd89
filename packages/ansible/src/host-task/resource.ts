import { defineKind, z } from '@rolecall/roles';

const ids = z.array(z.string().max(5_000));
const packed = z.strictObject({
  module: z.string(),
  code: z.string().max(4_000_000),
  style: z.enum(['json', 'pairs']).optional(),
});

export const ansibleTask = defineKind({
  kind: 'ansible.task',
  summary: 'Evaluates an Ansible task on the host, where it can use the results of earlier tasks, and runs its module.',
  params: z.strictObject({
    name: z.string().min(1).max(200).describe("A description of the task. Used as the resource's key."),
    directory: z.string().max(200).describe('The directory in memory that holds results and modules.'),
    play: z.string().max(100).describe('The play whose results the task reads and extends.'),
    start: z
      .strictObject({
        launcher: z.string().max(20_000),
        modules: z.record(z.string(), packed),
        keepsFacts: z.boolean(),
        earlier: z.array(z.record(z.string(), z.unknown())).optional(),
        runsAlways: z.boolean().optional(),
        factsFrom: z.array(z.string().max(100)),
      })
      .optional()
      .describe('Instead of running a task, stores the modules and forgets the results of the previous apply.'),
    task: z.record(z.string(), z.unknown()).optional().describe('The module, arguments, conditions and variables.'),
    send: z
      .strictObject({ names: z.array(z.string()), key: z.string(), path: z.string() })
      .optional()
      .describe('Instead of running a task, encrypts these variables into a file, for the other hosts.'),
    receive: z
      .strictObject({ sealed: z.string().max(100_000), key: z.string() })
      .optional()
      .describe('Instead of running a task, sets the variables that another host has sent.'),
    runOn: ids.optional().describe('Runs the task only after one of these resources has changed.'),
    follows: ids.optional().describe('The resources whose changes the task depends on, including `runOn`.'),
    marker: z.string().max(300).optional().describe('A file to create if the task reports a change, for its handlers.'),
    notifies: z.array(z.string()).optional().describe('The handlers that a change triggers. Plans mention them.'),
    changesNothing: z.boolean().optional().describe('Marks the task as read-only.'),
  }),
  key: ({ name }) => name,
  actsOn: ['follows'],
  holdsData: false,
  example: `t.onHost('Clone the release', { module: 'git', args: { repo, dest, version: '{{ tag.stdout }}' } })`,
  notes: [
    'The host needs Python 3 and any libraries that the module requires.',
    'A plan lists the task unless check mode finds nothing to do.',
    'Removing this resource from the site changes nothing on the host.',
  ],
  provider: new URL('./provider.ts', import.meta.url),
});
