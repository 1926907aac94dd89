import { createPrivateKey } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Catalog, Change, Fault, SealedSecret } from '@rolecall/protocol';
import { providers } from '@rolecall/resources/providers';
import { type BoundCatalog, bindCatalog } from '../../../packages/agent/src/apply/catalog/bind.ts';
import { KnownSecrets } from '../../../packages/agent/src/apply/catalog/known-secrets.ts';
import { type Applied, applyCatalog } from '../../../packages/agent/src/apply/engine/apply.ts';
import { artifact } from '../../../packages/agent/src/commands/artifact.ts';
import { gatherFacts } from '../../../packages/agent/src/facts/index.ts';
import { Accounts } from '../../../packages/agent/src/host/accounts.ts';
import { createHost } from '../../../packages/agent/src/host/host.ts';
import { type HostFor, type HostSystem, openHost } from '../../../packages/agent/src/host/index.ts';
import { runStep } from '../../../packages/agent/src/host/runner/index.ts';
import { LAYOUT } from '../../../packages/agent/src/layout.ts';
import { type Planned, planned } from '../../../packages/agent/src/testing/planned.ts';
import { repeat } from './attacked.ts';
import { DirectCommands } from './direct-commands.ts';
import { checkRestore, removeAll } from './remove-and-restore.ts';

/**
 * How to run programs: in systemd units like the agent, or directly as child processes. The last mode also skips the
 * programs that load files into systemd or the kernel, which take most of the time.
 */
export type Programs = 'in units' | 'directly' | 'directly, for files alone';

const SKIPPED_PROGRAMS = ['systemctl', 'systemd-run', 'nft'];

/** A request from a test. It is passed as JSON on stdin to keep secrets out of the process list. */
export interface Question {
  readonly do: 'plan' | 'apply' | 'remove' | 'back' | 'repeat';
  /** Minimum number of rounds for `repeat`. */
  readonly rounds?: number;
  /** Minimum number of attacker turns for `repeat`. */
  readonly turns?: number;
  readonly programs?: Programs;
  /** Work ID, which must be unique on the host. */
  readonly work: string;
  readonly catalog: Catalog;
  readonly sealed: readonly SealedSecret[];
  /** PKCS #8 PEM. */
  readonly sealingKey: string;
}

/** A resource that differed from its desired state, and the outcome of applying it. */
export interface Settled {
  readonly change: Change;
  readonly outcome: 'ok' | 'changed' | 'failed';
  readonly fault?: Fault | undefined;
}

export type PlanReply = Planned;
export type ApplyReply = Applied & {
  readonly settled: readonly Settled[];
  /** The combined output of all commands. */
  readonly output: string;
};

/**
 * Stands in for the agent. `step FOLDER` runs a command, `artifact` unpacks an archive, and anything else handles one
 * request.
 */
async function main([verb = '', folder = '']: readonly string[]): Promise<void> {
  if (verb === 'step') return runStep(folder);
  if (verb === 'artifact') return artifact();
  const question: Question = JSON.parse(readFileSync(0, 'utf8'));
  const system = await openHost({
    folders: { state: LAYOUT.state, memory: '/run/rolecall' },
    runner: [process.execPath, process.argv[1] ?? '', 'step'],
    agent: [process.execPath, process.argv[1] ?? ''],
  });
  const sealingKey = createPrivateKey(question.sealingKey);
  const bound = bindCatalog(question.catalog, question.sealed, question.work, {
    providers,
    hostFor: hostsOf(question, system),
    sealingKey,
    known: new KnownSecrets(join(LAYOUT.state, 'secrets.json'), sealingKey),
    onOutput: ({ bytes }) => void output.push(Buffer.from(bytes)),
  });
  console.log(JSON.stringify(await answer(question, bound, system)));
}

async function answer(
  { do: action, work, rounds = 1, turns = 1 }: Question,
  bound: BoundCatalog,
  system: HostSystem,
): Promise<unknown> {
  switch (action) {
    case 'plan':
      return plan(work, bound, system);
    case 'apply':
      return apply(work, bound, system);
    case 'remove':
      return removeAll(bound);
    case 'repeat':
      return repeat(bound, rounds, turns);
    case 'back':
      return checkRestore(bound, () => apply(work, bound, system));
  }
}

const output: Buffer[] = [];

/** Returns a host factory whose hosts can gather facts, like the agent's. */
const withFacts =
  ({ hostFor }: HostSystem): HostFor =>
  (work) => ({ ...hostFor(work), facts: () => gatherFacts() });

function hostsOf({ programs = 'in units' }: Question, system: HostSystem): HostFor {
  if (programs === 'in units') return withFacts(system);
  const accounts = new Accounts();
  const agent = [process.execPath, process.argv[1] ?? ''] as const;
  const commands = new DirectCommands(accounts, programs === 'directly' ? [] : SKIPPED_PROGRAMS);
  return createHost({ accounts, commands, restartLedger: system.restartLedger, agent });
}

const hostOf = (work: string, { hide }: BoundCatalog, system: HostSystem) =>
  withFacts(system)({ id: work, hide, onOutput: () => {} });

const plan = (work: string, bound: BoundCatalog, system: HostSystem): Promise<PlanReply> =>
  planned(bound.resources, hostOf(work, bound, system));

async function apply(work: string, bound: BoundCatalog, system: HostSystem): Promise<ApplyReply> {
  const settled: Settled[] = [];
  const from = { next: 0, changed: 0, begun: new Map() } as const;
  const applied = await applyCatalog(
    { resources: bound.resources, host: hostOf(work, bound, system), restartLedger: system.restartLedger, ...from },
    {
      beforeWrite: async () => undefined,
      settled: (change, outcome, _, fault) => void settled.push({ change, outcome, fault }),
      isCancelled: () => false,
    },
  );
  await system.commands.forget(work);
  return { ...applied, settled, output: Buffer.concat(output).toString('utf8') };
}

void main(process.argv.slice(2));
