import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { AgentError } from '../src/error.ts';
import { type Architecture, FETCHED, hasParts, NPM_NAMES } from './runtime.ts';

const ROOT = join(import.meta.dirname, '../../..');

interface Lock {
  readonly packages: Readonly<Record<string, { readonly version: string; readonly integrity: string }>>;
}

/**
 * Fetches the runtime's npm packages for another architecture, pinned to the versions and checksums in this
 * repository's lock file.
 */
export function fetchParts(architecture: Architecture): void {
  if (hasParts(architecture)) return;
  const arch = NPM_NAMES[architecture];
  const lock = readLockFile(join(ROOT, 'package-lock.json'));
  const node = `node-linux-${arch}`;
  const pty = `@lydell/node-pty-linux-${arch}`;
  const pinned = {
    [node]: lock[`packages/agent/node_modules/${node}`],
    [pty]: lock[`node_modules/${pty}`],
  };
  mkdirSync(FETCHED, { recursive: true });
  const specs = Object.entries(pinned).map(([name, entry]) => `${name}@${entry?.version}`);
  // Without --force, npm refuses packages that can't run on this machine.
  const args = ['install', '--prefix', FETCHED, '--global=false', '--force', '--ignore-scripts', '--loglevel=error'];
  execFileSync('npm', [...args, ...specs], { cwd: FETCHED, stdio: ['ignore', 'ignore', 'inherit'] });
  const installed = readLockFile(join(FETCHED, 'node_modules/.package-lock.json'));
  for (const [name, entry] of Object.entries(pinned)) {
    if (entry !== undefined && installed[`node_modules/${name}`]?.integrity === entry.integrity) continue;
    throw new AgentError('agent-build', `${name} from npm does not match package-lock.json`, {
      hint: `inspect ${FETCHED}, then remove it`,
    });
  }
}

const readLockFile = (path: string): Lock['packages'] => (JSON.parse(readFileSync(path, 'utf8')) as Lock).packages;

if (import.meta.main) {
  const [architecture = ''] = process.argv.slice(2);
  if (!Object.hasOwn(NPM_NAMES, architecture)) {
    console.error(`specify an architecture: npm run agent -- ${Object.keys(NPM_NAMES).join(' | ')}`);
    process.exit(1);
  }
  fetchParts(architecture as Architecture);
  console.log(`controllers started from this clone will now also support ${architecture} hosts`);
}
