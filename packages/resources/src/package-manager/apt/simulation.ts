import type { PackageStep } from '@rolecall/protocol/package-transaction';
import { ResourceError } from '../../contract/error.ts';
import type { Simulation } from '../manager.ts';

/** Matches `Inst openssl [3.0.15-1] (3.0.17-1 Debian-Security:12/stable-security [amd64])`. */
const INSTALL = /^Inst (\S+)(?: \[([^\]]+)\])? \((\S+) ([^[]*)/;
const REMOVE = /^(?:Remv|Purg) (\S+)(?: \[([^\]]+)\])?/;
/** An `Inst` line does not tell a downgrade from an upgrade, but this list above it does. */
const DOWNGRADED = /^The following packages will be DOWNGRADED:\n((?: .*\n)+)/m;

function stepOf(line: string, downgraded: ReadonlySet<string>): PackageStep {
  const [, removed, version = null] = REMOVE.exec(line) ?? [];
  if (removed !== undefined) return { action: 'remove', name: removed, from: version, to: null };
  const [, name, from = null, to] = INSTALL.exec(line) ?? [];
  if (name === undefined || to === undefined)
    throw new ResourceError('unknown_state', `cannot parse this line of apt's simulation: ${line}`);
  if (from === null || from === to) return { action: 'install', name, from: null, to };
  return { action: downgraded.has(name) ? 'downgrade' : 'upgrade', name, from, to };
}

/** Parses the output of `apt-get --simulate` into steps, sorted by name. */
export function parseSimulation(text: string): Omit<Simulation, 'request'> {
  const lines = text.split('\n').filter((line) => /^(Inst|Remv|Purg) /.test(line));
  const downgraded = new Set(DOWNGRADED.exec(text)?.[1]?.split(/\s+/));
  const steps = new Map<string, PackageStep>();
  for (const line of lines) {
    const step = stepOf(line, downgraded);
    // To break a dependency loop, apt can remove a package temporarily. Its last line has the outcome.
    steps.set(step.name, step);
  }
  return {
    steps: [...steps.values()].sort((a, b) => (a.name < b.name ? -1 : 1)),
    leavesOutdated: /\b[1-9]\d* not upgraded/.test(text),
    fromSecurity: lines.flatMap((line) => {
      const [, name, , , archives = ''] = INSTALL.exec(line) ?? [];
      return name !== undefined && /security/i.test(archives) ? [name] : [];
    }),
  };
}
