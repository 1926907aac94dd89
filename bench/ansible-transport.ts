import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startTransports } from '../test/ansible/transports.ts';
import { optionsOf } from './options.ts';

const USAGE = `npm run bench:ansible -- [--runs N] [--tasks N]

As root. Runs one playbook on two hosts, in turns through the agents and over SSH with persistent connections. Both use pipelining.
  --runs N     how often each is measured, after a warm-up (default 5)
  --tasks N    the length of the playbook (default 40)`;

const options = optionsOf(USAGE, {
  runs: { type: 'string', default: '5' },
  tasks: { type: 'string', default: '40' },
  help: { type: 'boolean', default: false },
});

const TASKS = [
  { file: { path: '/srv/bench', state: 'directory' } },
  { copy: { dest: '/srv/bench/random', content: '{{ 1000000000 | random }}\n' } },
  { lineinfile: { path: '/srv/bench/settings', line: 'on', create: true } },
  { command: 'true' },
];

await using lab = await startTransports();
const tasks = Array.from({ length: Number(options.tasks) }, (_, i) => TASKS[i % TASKS.length]);
writeFileSync(join(lab.directory, 'bench.yml'), JSON.stringify([{ hosts: 'all', gather_facts: true, tasks }]));
const total = { agents: 0, ssh: 0 };
for (let round = 0; round <= Number(options.runs); round++) {
  for (const transport of ['agents', 'ssh'] as const) {
    const started = performance.now();
    const { exitCode, stdout, stderr } = await lab.run(transport, [
      'ansible-playbook',
      '-i',
      lab.inventory,
      'bench.yml',
    ]);
    if (exitCode !== 0) throw new Error(`the playbook failed over ${transport}:\n${stdout}${stderr}`);
    const seconds = (performance.now() - started) / 1_000;
    if (round > 0) total[transport] += seconds;
    process.stdout.write(`${round || 'warm-up'}\t${transport}\t${seconds.toFixed(1)} s\n`);
  }
}
process.stdout.write(`agents / ssh: ${(total.agents / total.ssh).toFixed(2)}\n`);
