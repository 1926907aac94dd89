import { AgentError, messageOf } from './error.ts';
import { VERSION } from './version.ts';

/** The bundle's subcommands. Each is loaded lazily, so that a command's runner doesn't load the agent's code. */
const SUBCOMMANDS: Readonly<Record<string, (words: readonly string[]) => Promise<void>>> = {
  run: async () => (await import('./commands/run.ts')).run(),
  enroll: async (args) => (await import('./commands/enroll.ts')).enrolCommand(args),
  tunnel: async (args) => (await import('./commands/tunnel.ts')).tunnel(args),
  // An older agent starts its runners from the current bundle, even while it is being replaced.
  step: async ([directory = '']) => (await import('./host/runner/index.ts')).runStep(directory),
  artifact: async () => (await import('./commands/artifact.ts')).artifact(),
  certificate: async (args) => (await import('./commands/certificate.ts')).certificate(args),
  simulate: async () => (await import('./commands/simulate.ts')).simulateIsolated(),
  'simulate-inside': async () => (await import('./commands/simulate.ts')).simulateInside(),
  discover: async (args) => (await import('./commands/discover.ts')).discover(args),
  hardware: async () => (await import('./facts/hardware-main.ts')).printHardware(),
  version: async () => {
    process.stdout.write(`${VERSION} (node ${process.versions.node})\n`);
  },
};

async function main([given = '', ...args]: readonly string[]): Promise<void> {
  // Install scripts use the released spelling, which agents of every release accept.
  const name = given === 'enrol' ? 'enroll' : given;
  const handler = Object.hasOwn(SUBCOMMANDS, name) ? SUBCOMMANDS[name] : undefined;
  if (handler !== undefined) return handler(args);
  throw new AgentError(
    'usage',
    `unknown agent command "${name}"; expected one of: ${Object.keys(SUBCOMMANDS).join(', ')}`,
  );
}

main(process.argv.slice(2)).catch((thrown: unknown) => {
  const hint = thrown instanceof AgentError && thrown.hint !== undefined ? `\n${thrown.hint}` : '';
  process.stderr.write(`${messageOf(thrown)}${hint}\n`);
  process.exitCode = 1;
});
