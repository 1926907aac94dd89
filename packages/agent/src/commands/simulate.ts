import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import type { Simulation } from '@rolecall/protocol';
import { makeCopy } from '../apply/simulate/copy.ts';
import { effectsOn } from '../apply/simulate/effects.ts';
import type { SimulationRequest, Tried } from '../apply/simulate/request.ts';
import { tryCatalog } from '../apply/simulate/try-catalog.ts';
import { packageEffects } from '../apply/simulate/versions.ts';

const STANDARD_INPUT = 0;
const BASE = '/run/rolecall/simulation';
/** The protocol's limit. */
const MAX_EFFECTS = 20_000;

/** Capabilities to drop so that package scripts can't affect the real machine. See capabilities(7). */
const DROPPED_CAPABILITIES =
  'sys_admin sys_module sys_rawio sys_time sys_boot sys_ptrace net_admin mknod mac_admin mac_override audit_control syslog'
    .split(' ')
    .map((capability) => `-${capability}`)
    .join(',');

/**
 * `agent simulate`: copies the host, applies the catalog to the copy, and prints the differences. Runs in private
 * namespaces.
 */
export async function simulateIsolated(): Promise<void> {
  const text = readFileSync(STANDARD_INPUT, 'utf8');
  const request = JSON.parse(text) as SimulationRequest;
  const copy = makeCopy(BASE);
  const inside = [process.execPath, process.argv[1] ?? '', 'simulate-inside'];
  const args = ['--bounding-set', DROPPED_CAPABILITIES, 'chroot', copy.root, ...inside];
  const output = execFileSync('setpriv', args, {
    input: text,
    maxBuffer: 16 * 1024 * 1024,
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const { untried, invalid, fault } = JSON.parse(output.toString('utf8')) as Tried;
  const files = effectsOn(copy, request.hide);
  const unknown = [
    ...copy.unknown,
    ...untried.map((id) => `${id} was not simulated`),
    ...invalid.map((message) => `${message} (the validator may need something that was not simulated)`),
    ...(fault === undefined ? [] : [`the simulation stopped early: ${fault.message}`]),
    ...(files.length > MAX_EFFECTS ? [`${files.length - MAX_EFFECTS} more files differ`] : []),
  ].map((warning) => warning.slice(0, 1024));
  const result: Simulation = {
    files: files.slice(0, MAX_EFFECTS),
    packages: packageEffects(copy.root).slice(0, MAX_EFFECTS),
    unknown: unknown.slice(0, 1_000),
  };
  process.stdout.write(JSON.stringify(result));
}

/** `agent simulate-inside`: the part that runs inside the copy. */
export async function simulateInside(): Promise<void> {
  const request = JSON.parse(readFileSync(STANDARD_INPUT, 'utf8')) as SimulationRequest;
  process.stdout.write(JSON.stringify(await tryCatalog(request)));
}
