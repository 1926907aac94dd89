import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { HostName, Input, UpgradeEvent } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Caller } from '../../contract/handler.ts';
import type { Services } from '../../contract/services.ts';
import { whyOffline } from '../../contract/why-offline.ts';
import { candidatesFor } from '../../query/names-only.ts';
import { UNDECIDED } from '../../query/refuse-undecided.ts';
import { classifyHosts } from '../../query/select.ts';
import type { AdHocCommands } from '../commands/ad-hoc-commands.ts';
import type { AgentFiles } from '../enroll/agent-files.ts';
import { upgradeScript } from '../enroll/script.ts';

const CONFIRM = readFileSync(new URL('./confirm.sh', import.meta.url), 'utf8');
const REMOVE = readFileSync(new URL('./remove.sh', import.meta.url), 'utf8');

/** Generous, because a host may have to download 60 MB over a slow connection. */
const INSTALL_TIMEOUT_MS = 900_000;
/** By this time the watchdog has restored the old agent. */
const ROLLBACK_TIMEOUT_MS = 170_000;
const COMMAND_TIMEOUT_MS = 15_000;
/** The removal may have to copy Node. */
const REMOVE_TIMEOUT_MS = 120_000;
const PAUSE_MS = 1_000;

/** Exit codes of `confirm.sh`. */
const EXIT_NEW_AGENT = 0;
const EXIT_OLD_AGENT = 3;

interface Parts extends Pick<Services, 'audit' | 'hub' | 'database'> {
  readonly agentFiles: () => Promise<AgentFiles>;
}

/** The upgrade result for one host. */
type Outcome = Extract<UpgradeEvent, { host: HostName }>;

/**
 * Upgrades hosts to this controller's agent release in waves, starting with a single host. Stops after the first wave
 * with a failure.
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
    const { fitting, unknown } = await classifyHosts(
      database,
      (host) => hub.isLinked(host),
      where,
      candidatesFor(where, caller.visible),
    );
    const hosts = fitting.map(({ host }) => host.name);
    caller.reach?.check(hosts);
    await audit.record({ operator: caller.operator, verb: 'hosts.upgrade', subject: hosts.join(',') });
    const files = await agentFiles();
    const script = upgradeScript(files);
    const bundle = files.bundle.sha256.slice(0, 12);
    for (const host of unknown.filter((name) => caller.reach?.has(name) ?? true))
      yield { is: 'unreachable', host, why: UNDECIDED };
    const connected = hosts.filter((host) => hub.isLinked(host));
    for (const host of hosts.filter((name) => !connected.includes(name)))
      yield { is: 'unreachable', host, why: whyOffline(this.#parts.hub, host, 'it') };
    for (let next = 0; next < connected.length && !caller.signal.aborted;) {
      const batch = connected.slice(next, next + (next === 0 ? 1 : wave));
      next += batch.length;
      const pending = new Map(batch.map((host) => [host, this.#upgrade(host, script, bundle, caller)]));
      let hasFailed = false;
      while (pending.size > 0) {
        const outcome = await Promise.race(pending.values());
        pending.delete(outcome.host);
        hasFailed ||= outcome.is !== 'upgraded' && outcome.is !== 'current';
        yield outcome;
      }
      if (!hasFailed) continue;
      if (next < connected.length) yield { is: 'stopped', left: connected.length - next };
      return;
    }
  }

  /**
   * Uninstalls the agent from a host.
   * @throws ControllerError if the removal fails or the host doesn't respond
   */
  async remove(host: HostName, caller: Caller): Promise<void> {
    const { exitCode, lastLine } = await this.#exec(host, ['sh', '-c', REMOVE], REMOVE_TIMEOUT_MS, caller);
    if (exitCode === 0) return;
    throw new ControllerError('not_removed', `could not remove the agent from ${host}: ${lastLine || 'no response'}`, {
      hint: `if the host no longer exists, run: controller hosts revoke ${host}`,
    });
  }

  async #upgrade(host: HostName, script: string, bundle: string, caller: Caller): Promise<Outcome> {
    const since = performance.now();
    const installed = await this.#exec(host, ['sh', '-c', script], INSTALL_TIMEOUT_MS, caller);
    // A broken new agent never reports the installer's result. The old agent reports it after being restored.
    if (installed.exitCode !== 0) {
      const fallbackReason = installed.exitCode === null ? 'no response' : `exit code ${installed.exitCode}`;
      return { is: 'failed', host, why: installed.lastLine || fallbackReason };
    }
    if (installed.lastLine === 'this release runs here already') return { is: 'current', host };
    return this.#confirm(host, bundle, since, caller);
  }

  /** Polls through whichever agent is connected until it is clear whether the new or the old one is running. */
  async #confirm(host: HostName, bundle: string, since: number, caller: Caller): Promise<Outcome> {
    const started = performance.now();
    while (performance.now() - started < ROLLBACK_TIMEOUT_MS) {
      await sleep(PAUSE_MS);
      if (!this.#parts.hub.isLinked(host)) continue;
      const { exitCode } = await this.#exec(host, ['sh', '-c', CONFIRM, 'sh', bundle], COMMAND_TIMEOUT_MS, caller);
      if (exitCode === EXIT_NEW_AGENT)
        return { is: 'upgraded', host, seconds: Math.round((performance.now() - since) / 1000) };
      if (exitCode === EXIT_OLD_AGENT)
        return { is: 'undone', host, why: 'the new agent did not respond, so the previous one was restored' };
    }
    return {
      is: 'failed',
      host,
      why: 'no response since the upgrade; on the host, check journalctl -u rolecall-agent',
    };
  }

  async #exec(
    host: HostName,
    argv: readonly string[],
    timeoutMs: number,
    { operator }: Caller,
  ): Promise<{ readonly exitCode: number | null; readonly lastLine: string }> {
    const signal = AbortSignal.timeout(timeoutMs);
    let output = '';
    const shown = ['agent upgrade'];
    for await (const event of this.#commands.on(
      [host],
      { argv: [...argv], tty: false, timeoutMs },
      { operator, shown, signal },
    )) {
      if (event.is === 'output') output = (output + Buffer.from(event.bytes, 'base64').toString()).slice(-2_000);
      if (event.is === 'ended') return { exitCode: event.exitCode, lastLine: output.trim().split('\n').at(-1) ?? '' };
    }
    return { exitCode: null, lastLine: '' };
  }
}
