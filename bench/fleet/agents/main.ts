import { readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { Identity } from '../identity.ts';
import { Gate } from './gate.ts';
import { SimulatedAgent } from './simulated-agent.ts';
import { Stats } from './stats.ts';

/**
 * Runs many agents in one process: `node main.ts SOCKET PORT CA IDENTITIES SHARD SHARDS FACTS_ONLY`. Serves statistics
 * on the socket at `/`, and at `/reset`, which also clears them. Exits with its parent.
 */
const [socket = '', port, caFile = '', identitiesFile = '', shard = '0', shards = '1', factsOnly] =
  process.argv.slice(2);
const CONCURRENCY = 48;
/** Delay between the first connection attempts of consecutive agents. */
const STAGGER_MS = 4;

const gates = new Map<string, Gate>();

function gateFor(url: string): Gate {
  const gate = gates.get(url) ?? new Gate(CONCURRENCY);
  gates.set(url, gate);
  return gate;
}

const stats = new Stats();
const shared = {
  port: Number(port),
  ca: readFileSync(caFile, 'utf8'),
  stats,
  gateFor,
  factsOnly: factsOnly === 'true',
};
const lines = readFileSync(identitiesFile, 'utf8').trim().split('\n');
const agents = lines
  .filter((_, index) => index % Number(shards) === Number(shard))
  .map((line) => new SimulatedAgent(JSON.parse(line) as Identity, shared));

rmSync(socket, { force: true });
createServer((request, response) => {
  response.end(JSON.stringify(stats));
  if (request.url === '/reset') stats.reset();
}).listen(socket);
// A new host sends all of its facts, so the first connections go only as fast as the controller stores them.
const newcomers = new Gate(CONCURRENCY);
for (const [i, agent] of agents.entries())
  setTimeout(() => newcomers.enter((leave) => agent.connect(leave)), i * STAGGER_MS);
process.on('disconnect', () => process.exit(0));
