import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { HostName, Input, UpgradeEvent } from '@rolecall/protocol';
import type { AdHocCommands } from '../commands/ad-hoc-commands.ts';
import type { Caller } from '../contract/handler.ts';
import type { Services } from '../contract/services.ts';
import { whyOffline } from '../contract/why-offline.ts';
import type { AgentFiles } from '../enroll/agent-files.ts';
import { upgradeScript } from '../enroll/script.ts';
import { ControllerError } from '../error.ts';
import { candidatesFor } from '../query/names-only.ts';
import { UNDECIDED } from '../query/refuse-undecided.ts';
import { classifyHosts } from '../query/select.ts';

const CONFIRM = readFileSync(new URL('./confirm.sh', import.meta.url), 'utf8');
const REMOVE = readFileSync(new URL('./remove.sh', import.meta.url), 'utf8');

/** A host may fetch 60 MB over a slow line. */
const BRING_MS = 900_000;
/** By then the watchdog has brought the former agent back. */
const UNDONE_MS = 170_000;
const ASK_MS = 15_000;
const PAUSE_MS = 1_000;

/** What the confirming program ends with. */
const RUNS = 0;
const IS_BACK = 3;

interface Parts extends Pick<Services, 'audit' | 'hub' | 'database'> {
  readonly agentFiles: () => Promise<AgentFiles>;
}

/** What became of one host. */
type Outcome = Extract<UpgradeEvent, { host: HostName }>;

/**
 * Brings the agent of this controller's release to hosts, in waves: first to one of them. A wave in which a host fails is the last.
 */
export class AgentUpgrades {
  readonly #parts: Parts;
  readonly #commands: AdHocCommands;

  constructor(parts: Parts, commands: AdHocCommands) {
    this.#parts = parts;
    this.#commands = commands;
  }

  async *run({ where, wave }: Input<'hosts.upgrade'>, caller: Caller): AsyncIterable<UpgradeEvent> {
    const { audit, database, agentFiles, hub } = this.#parts;
    const { fitting, unknown } = classifyHosts(
      database,
      (host) => hub.isLinked(host),
      where,
      candidatesFor(where, caller.visible),
    );
    const hosts = fitting.map(({ host }) => host.name);
    caller.reach?.check(hosts);
    audit.record({ operator: caller.operator, verb: 'hosts.upgrade', subject: hosts.join(',') });
    const files = await agentFiles();
    const script = upgradeScript(files);
    const bundle = files.bundle.sha256.slice(0, 12);
    for (const host of unknown.filter((name) => caller.reach?.has(name) ?? true))
      yield { is: 'unreachable', host, why: UNDECIDED };
    const linked = hosts.filter((host) => hub.isLinked(host));
    for (const host of hosts.filter((one) => !linked.includes(one)))
      yield { is: 'unreachable', host, why: whyOffline(this.#parts.hub, host, 'it') };
    for (let next = 0; next < linked.length && !caller.signal.aborted; ) {
      const some = linked.slice(next, next + (next === 0 ? 1 : wave));
      next += some.length;
      const ends = await Promise.all(some.map((host) => this.#upgrade(host, script, bundle, caller)));
      yield* ends;
      if (ends.every(({ is }) => is === 'upgraded' || is === 'current')) continue;
      if (next < linked.length) yield { is: 'stopped', left: linked.length - next };
      return;
    }
  }

  /** Takes the agent off a host. @throws ControllerError where that host cannot do it */
  async remove(host: HostName, caller: Caller): Promise<void> {
    const { exitCode, lastLine } = await this.#ask(host, ['sh', '-c', REMOVE], ASK_MS, caller);
    if (exitCode === 0) return;
    throw new ControllerError(
      'not_removed',
      `the agent of ${host} is still there: ${lastLine || 'it does not answer'}`,
      {
        hint: `for a host that is gone: controller hosts revoke ${host}`,
      },
    );
  }

  async #upgrade(host: HostName, script: string, bundle: string, caller: Caller): Promise<Outcome> {
    const since = performance.now();
    const brought = await this.#ask(host, ['sh', '-c', script], BRING_MS, caller);
    // A broken agent tells nothing of the program that brought it: that is heard from the former one, once it is back.
    if (brought.exitCode !== 0) {
      const unsaid = brought.exitCode === null ? 'it does not answer' : `exit code ${brought.exitCode}`;
      return { is: 'failed', host, why: brought.lastLine || unsaid };
    }
    if (brought.lastLine === 'this release runs here already') return { is: 'current', host };
    return this.#settle(host, bundle, since, caller);
  }

  /** Asks through whichever agent is linked, until it is known which one runs. */
  async #settle(host: HostName, bundle: string, since: number, caller: Caller): Promise<Outcome> {
    const started = performance.now();
    while (performance.now() - started < UNDONE_MS) {
      await sleep(PAUSE_MS);
      if (!this.#parts.hub.isLinked(host)) continue;
      const { exitCode } = await this.#ask(host, ['sh', '-c', CONFIRM, 'sh', bundle], ASK_MS, caller);
      if (exitCode === RUNS) return { is: 'upgraded', host, seconds: Math.round((performance.now() - since) / 1000) };
      if (exitCode === IS_BACK)
        return { is: 'undone', host, why: 'the new agent did not answer, and the former one is back' };
    }
    return { is: 'failed', host, why: 'no agent has answered since: look there at journalctl -u rolecall-agent' };
  }

  async #ask(
    host: HostName,
    argv: readonly string[],
    timeoutMs: number,
    { operator }: Caller,
  ): Promise<{ readonly exitCode: number | null; readonly lastLine: string }> {
    const signal = AbortSignal.timeout(timeoutMs);
    let said = '';
    const shown = ['upgrade of the agent'];
    for await (const event of this.#commands.on(
      [host],
      { argv: [...argv], tty: false, timeoutMs },
      { operator, shown, signal },
    )) {
      if (event.is === 'output') said = (said + Buffer.from(event.bytes, 'base64').toString()).slice(-2_000);
      if (event.is === 'ended') return { exitCode: event.exitCode, lastLine: said.trim().split('\n').at(-1) ?? '' };
    }
    return { exitCode: null, lastLine: '' };
  }
}
