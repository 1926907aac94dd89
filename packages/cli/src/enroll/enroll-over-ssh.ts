import type { Context } from '../context.ts';
import { exitCode } from '../exit.ts';
import { pasteable } from '../hints/pasteable.ts';
import { openClient } from '../open.ts';
import { wholeNumber } from '../options/whole-number.ts';
import { printable } from '../views/printable.ts';
import { table } from '../views/table.ts';
import { type Batch, enrollHost, type HostResult } from './enroll-host.ts';
import { type ProxyOptions, proxyOf } from './proxy-options.ts';
import type { SshOptions } from './ssh-options.ts';
import { type TargetOptions, targetsOf } from './targets.ts';

const BAR_WIDTH = 30;
const OUTCOMES: readonly HostResult['outcome'][] = ['enrolled', 'updated', 'unchanged', 'failed', 'unreachable'];

/** `controller enroll --ssh`: enrolls hosts in parallel, prints the results, and returns the exit code. */
export async function enrollOverSsh(
  context: Context,
  options: TargetOptions & SshOptions & ProxyOptions & Pick<Batch, 'relay'>,
): Promise<number> {
  const concurrency = wholeNumber('--concurrency', options.concurrency, 200);
  const proxy = proxyOf(options, context.environment);
  const targets = await targetsOf(context, options);
  const client = openClient(context);
  // Fail once, before connecting to any host, if the operator is not an admin or the controller is too old.
  await client.call('enroll.identify', { hostId: '' });
  const records = new Map((await client.call('hosts.list', {})).map((record) => [record.name, record]));
  const batch: Batch = {
    client,
    records,
    replace: options.replace === true,
    claims: new Map(),
    relay: options.relay,
    ...proxy,
  };
  const results: HostResult[] = [];
  const queue = targets.entries();
  const progress = startProgress(context, targets.length);
  const worker = async (): Promise<void> => {
    for (const [index, target] of queue) {
      const result = await enrollHost(batch, target);
      results[index] = result;
      progress(result);
    }
  };
  await Promise.all(Array.from({ length: concurrency }, worker));
  const document = { schema: 'rolecall/ssh-enrolment/1', hosts: results };
  context.stdout.write(options.json ? `${JSON.stringify(document)}\n` : summaryOf(results));
  const has = (outcome: HostResult['outcome']) => results.some((result) => result.outcome === outcome);
  return exitCode({ failed: has('failed'), unreachable: has('unreachable') });
}

/** Returns a function that prints a line for each finished host. On a terminal, a progress bar follows the lines. */
function startProgress({ stderr }: Context, total: number): (result: HostResult) => void {
  let done = 0;
  const drawBar = (): void => {
    const filled = '#'.repeat(Math.floor((BAR_WIDTH * done) / total));
    if (stderr.isTTY && done < total) stderr.write(`[${filled.padEnd(BAR_WIDTH, '.')}] ${done}/${total}`);
  };
  drawBar();
  return ({ target, host, outcome }) => {
    done++;
    const alias = host === target || host === null ? '' : ` (${host})`;
    stderr.write(`${stderr.isTTY ? '\r\x1b[K' : ''}${printable(`${target}${alias}`)}: ${outcome}\n`);
    drawBar();
  };
}

function summaryOf(results: readonly HostResult[]): string {
  const failures = results.flatMap(({ target, outcome, reason }) =>
    reason === undefined ? [] : [[target, outcome, pasteable(reason)]],
  );
  const byOutcome = Map.groupBy(results, ({ outcome }) => outcome);
  const counts = OUTCOMES.filter((outcome) => byOutcome.has(outcome)).map(
    (outcome) => `${byOutcome.get(outcome)?.length} ${outcome}`,
  );
  const total = `Hosts: ${counts.join(', ')}.\n`;
  if (failures.length === 0) return total;
  return `${table(['HOST', 'RESULT', 'CAUSE'], failures)}\n${total}Fix the causes, then run the same command again.\n`;
}
