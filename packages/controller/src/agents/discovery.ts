import { createPrivateKey } from 'node:crypto';
import { gunzipSync } from 'node:zlib';
import type { CommandEvent, Input } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { Discovery } from '@rolecall/protocol/discovery';
import { makeSealingKeys, openSealedBytes } from '@rolecall/protocol/sealed-box';

const AGENT = ['/opt/rolecall/current/node', '/opt/rolecall/current/agent.cjs'];
const MAX_BYTES = 64 * 2 ** 20;
/** Time for a host to send its partial result after the deadline. */
const GRACE_MS = 30_000;

/** Something that could not be inspected. */
export interface Gap {
  readonly host: string;
  readonly reason: string;
  readonly offline: boolean;
}

export interface Collected {
  readonly hosts: ReadonlyMap<string, Discovery['findings']>;
  readonly gaps: readonly Gap[];
}

/** Runs the discovery on the matching hosts. A host that fails becomes a gap. */
export async function collect(
  run: (command: Input<'command.run'>) => AsyncIterable<CommandEvent>,
  where: string,
  timeoutMs: number,
  withResources: boolean,
): Promise<Collected> {
  const { publicKey, privateKey } = makeSealingKeys();
  const argv = [...AGENT, 'discover', publicKey, `${timeoutMs}`, ...(withResources ? ['resources'] : [])];
  const outputs = new Map<string, { chunks: Buffer[]; size: number; stderr: string }>();
  const hosts = new Map<string, Discovery['findings']>();
  const gaps: Gap[] = [];
  for await (const event of run({
    where,
    argv,
    tty: false,
    timeoutMs: timeoutMs + GRACE_MS,
  })) {
    const { host } = event;
    const output = outputs.get(host) ?? { chunks: [], size: 0, stderr: '' };
    outputs.set(host, output);
    if (event.is === 'started') continue;
    if (event.is === 'output') {
      const bytes = Buffer.from(event.bytes, 'base64');
      output.size += bytes.length;
      if (event.stream !== 'stdout') output.stderr = `${output.stderr}${bytes}`.slice(0, 2_000);
      else if (output.size <= MAX_BYTES) output.chunks.push(bytes);
      continue;
    }
    outputs.delete(host);
    try {
      checkResult(event, output.stderr);
      const packed = openSealedBytes(createPrivateKey(privateKey), Buffer.concat(output.chunks));
      const result = Discovery.parse(JSON.parse(gunzipSync(packed, { maxOutputLength: MAX_BYTES }).toString()));
      hosts.set(host, result.findings);
      gaps.push(...result.gaps.map((reason) => ({ host, reason, offline: false })));
    } catch (error) {
      gaps.push({ host, reason: (error as Error).message, offline: event.is === 'unreachable' });
    }
  }
  for (const host of outputs.keys()) gaps.push({ host, reason: 'the scan did not finish', offline: false });
  if (hosts.size + gaps.length > 0) return { hosts: new Map([...hosts].sort(([a], [b]) => (a < b ? -1 : 1))), gaps };
  throw new ControllerError('no_host', `no hosts match "${where}"`, { hint: 'to list hosts, run: controller hosts' });
}

function checkResult(event: Exclude<CommandEvent, { is: 'started' | 'output' }>, stderr: string): void {
  if ('reason' in event) throw new Error(event.reason);
  if (stderr.startsWith('unknown agent command'))
    throw new Error('the agent is too old; run: controller hosts upgrade');
  if (event.fault !== null) throw new Error(event.fault.message);
  if (event.is === 'ended' && event.exitCode !== 0)
    throw new Error(stderr.trim() || `the scan ended with ${event.signal ?? event.exitCode}`);
}
