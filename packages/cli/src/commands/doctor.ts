import type { LiveAnswer } from '@rolecall/protocol';
import { START_GUARD_REPORTS } from '@rolecall/protocol/start-guard';
import type { Client } from '../client/client.ts';
import { RefusedError } from '../client/client.ts';
import type { Context } from '../context.ts';
import type { Define } from '../define.ts';
import { examineBackups } from '../doctor/backups.ts';
import { findDataProblems, findStoreDamage } from '../doctor/data.ts';
import { examine, type Finding } from '../doctor/doctor.ts';
import { examineFactGaps, fetchFactGaps } from '../doctor/facts.ts';
import { examineMachines } from '../doctor/machines.ts';
import { EXIT } from '../exit.ts';
import { pasteable } from '../hints/pasteable.ts';
import { openClient } from '../open.ts';
import { printable } from '../views/printable.ts';

const GUARD_TIMEOUT_MS = 10_000;

/** `controller doctor`: diagnoses problems and suggests fixes. */
export const define: Define = (command, context) => {
  command.option('--json', 'output as JSON').action(async (options: { readonly json?: boolean }) => {
    const client = openClient(context);
    const data = await ifAvailable(client.call('data.status', {}));
    if (data === undefined)
      context.stderr.write("The controller's store was not checked: data.status is not available.\n");
    // The other checks read the store, so they would fail or mislead.
    if (data?.check?.damage != null) return report(context, findStoreDamage(data), options);
    const [status, overview, held, locks, drift, guards, gaps, backupList] = await Promise.all([
      ifAvailable(client.call('status', {})),
      ifAvailable(client.call('overview', {})),
      ifAvailable(client.call('sites.held', {})),
      client.call('locks.list', {}),
      client.call('drift.list', {}),
      guardReports(client),
      fetchFactGaps(client),
      ifAvailable(client.call('backups.list', {})),
    ]);
    const backedUp = data?.store?.backedUp;
    if (backedUp === undefined) context.stderr.write("The controller's backups were not checked.\n");
    if (backupList === undefined) context.stderr.write('Backups were not checked: backups.list is not available.\n');
    const backups = examineBackups(backupList?.uses ?? []);
    const facts = examineFactGaps(gaps);
    // Must follow the start guard query, which makes each agent report the state of its disk.
    const hosts = await client.call('hosts.list', {});
    const findings = [
      ...examineMachines(status, hosts),
      ...examine({
        now: Date.now(),
        hosts,
        failed: overview?.failed,
        held: held ?? [],
        locks,
        drift,
        backedUp,
        guards: guards ?? [],
      }),
      ...backups.findings,
      ...facts.findings,
    ];
    for (const note of facts.notes) context.stderr.write(`${printable(note)}\n`);
    if (overview === undefined)
      context.stderr.write('Failed runs were not checked: this token may not use overview.\n');
    if (held === undefined) context.stderr.write('Unattended work was not checked: sites.held is not available.\n');
    if (status === undefined)
      context.stderr.write("The controller's disk was not checked: this token may not use status.\n");
    if (guards === undefined && status?.disk?.state !== 'full')
      context.stderr.write('Start guards were not checked: this token may not use query.live.\n');
    report(context, [...findings, ...findDataProblems(data)], options, backups.warnings);
  });
};

function report(
  { stdout, stderr }: Context,
  findings: readonly Finding[],
  { json }: { readonly json?: boolean },
  warnings: readonly Finding[] = [],
): void {
  for (const { what, todo } of json === true ? [] : warnings)
    stderr.write(`warning: ${printable(pasteable(what))}\n  → ${pasteable(todo)}\n`);
  if (json === true)
    stdout.write(
      `${JSON.stringify({ schema: 'rolecall/doctor/1', findings, ...(warnings.length > 0 && { warnings }) })}\n`,
    );
  else if (findings.length === 0) stdout.write('no problems found\n');
  else
    for (const { what, todo } of findings)
      stdout.write(`${printable(pasteable(what))}\n  → ${printable(pasteable(todo))}\n`);
  if (findings.length > 0) process.exitCode = EXIT.changed;
}

/** Returns undefined if the controller is too old for the call, or the token lacks permission. */
async function ifAvailable<T>(call: Promise<T>): Promise<T | undefined> {
  try {
    return await call;
  } catch (error) {
    if (error instanceof RefusedError && ['not_found', 'not_allowed'].includes(error.code)) return undefined;
    throw error;
  }
}

/** Queries every host for its start guard reports. Returns undefined if the token lacks permission. */
async function guardReports(client: Client): Promise<readonly LiveAnswer[] | undefined> {
  const ask = { ask: 'file', path: START_GUARD_REPORTS } as const;
  const question = { where: '*', ask, select: [], timeoutMs: GUARD_TIMEOUT_MS };
  const answers: LiveAnswer[] = [];
  try {
    for await (const answer of client.stream('query.live', question)) answers.push(answer);
    return answers;
  } catch (error) {
    // Live queries are audited, which fails on a full disk. A full disk is reported separately.
    if (error instanceof RefusedError && ['not_allowed', 'disk_full'].includes(error.code)) return undefined;
    throw error;
  }
}
