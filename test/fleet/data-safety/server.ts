import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { LabHost } from '../../lab/lab.ts';
import { enrol, type Fleet, out, until } from '../harness/fleet.ts';
import type { Row, Server } from './row.ts';

/** Inside the repository, so that the site's imports resolve. */
const FILES = join(import.meta.dirname, '../../../.cache/data-safety');
const COMMAND_MS = 20 * 60_000;
/** A backup of a stopped service can take half a minute to fail. */
const MAX_FAILED_BACKUPS = 3;
const MAX_ADVICE_STEPS = 3;

/** Operates the server of one row. */
export class TestedServer implements Server {
  readonly fleet: Fleet;
  readonly host: LabHost;
  readonly site: string;
  readonly #row: Row;
  readonly #logFile: string;

  constructor(name: string, row: Row, fleet: Fleet) {
    this.fleet = fleet;
    this.host = fleet.host('h1');
    this.site = join(FILES, name, 'site.ts');
    this.#row = row;
    this.#logFile = join(FILES, `${name}.log`);
    mkdirSync(join(FILES, name), { recursive: true });
    writeFileSync(this.#logFile, '');
  }

  log(text: string): void {
    appendFileSync(this.#logFile, `${new Date().toISOString().slice(11, 19)} ${text}\n`);
  }

  async attempt(...args: readonly string[]): Promise<{ exitCode: number; output: string }> {
    const { exitCode, stdout, stderr } = await this.fleet.cli(args, { timeoutMs: COMMAND_MS });
    this.log(`controller ${args.join(' ')}: exit ${exitCode}\n${stderr}${stdout}`);
    return { exitCode, output: stderr + stdout };
  }

  readonly controller = async (...args: readonly string[]): Promise<string> => {
    const { exitCode, output } = await this.attempt(...args);
    if (exitCode !== 0) throw new Error(`controller ${args.join(' ')} ended with ${exitCode}:\n${output}`);
    return output;
  };

  shell(script: string, ...args: readonly string[]): Promise<string> {
    return out(this.host, 'sh', '-ec', script, 'sh', ...args);
  }

  /** Applies the site, and follows the advice of a refusal. */
  async apply(): Promise<void> {
    for (let step = 0; ; step++) {
      const { exitCode, output } = await this.attempt('apply', this.site, '-y');
      if (exitCode === 0) return;
      const advice = this.#row.advice?.find(({ when }) => when.test(output));
      const match = advice?.when.exec(output);
      if (!advice || !match || step === MAX_ADVICE_STEPS)
        throw new Error(`the apply ended with ${exitCode}:\n${output}`);
      await advice.follow(this, match);
    }
  }

  stop(): Promise<unknown> {
    return this.#row.stop?.(this) ?? out(this.host, 'systemctl', 'stop', this.#row.unit);
  }

  async boot(): Promise<void> {
    this.log('boot');
    await this.host.stop();
    await this.host.start();
    await until('the agent is back', async () => (await this.fleet.cli(['run', 'h1', '--', 'true'])).exitCode === 0);
  }

  async reinstall(): Promise<void> {
    await this.host.stop();
    await this.host.rebuild();
    await this.controller('hosts', 'revoke', 'h1');
    await enrol(this.fleet.controller, this.host);
  }

  /** Waits for the service, and counts its items. */
  async count(): Promise<number> {
    let count = 0;
    await until('the service responds', async () => {
      count = await this.#row.count(this);
      return true;
    });
    return count;
  }

  async backups(): Promise<readonly string[]> {
    const { directory, list } = this.#row.scheduledBackups ?? {};
    if (directory === undefined) return [];
    return list?.(this) ?? (await out(this.host, 'ls', '-I', 'lost+found', directory)).split('\n').filter(Boolean);
  }

  /** Runs enough scheduled backups to push out all earlier ones, and returns how many failed. */
  async runScheduledBackups(): Promise<number> {
    const { unit = '', keep = 0 } = this.#row.scheduledBackups ?? {};
    let failures = 0;
    for (let night = 0; night < keep && failures < MAX_FAILED_BACKUPS; night++) {
      // Backups are named by the second.
      await pause(1_000);
      await this.host.exec(['systemctl', 'reset-failed', unit]);
      if ((await this.host.exec(['systemctl', 'start', unit])).exitCode !== 0) failures++;
    }
    if (keep > 0) this.log(await out(this.host, 'journalctl', '-u', unit, '-n', '20', '-o', 'cat'));
    return failures;
  }
}
