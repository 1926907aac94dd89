import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { AssignmentId, Catalog, CatalogResource, InstanceId, Sha256, ToAgentOf } from '@rolecall/protocol';
import { makeSealingKeys } from '@rolecall/protocol/sealed-box';
import { type Agent, type AgentOptions, startAgent } from '../agent.ts';
import type { HostFor } from '../host/contract.ts';
import type { Settings } from '../settings.ts';
import { settingsFiles } from '../settings.ts';
import { type JournalDisk, realDisk } from '../state/journal/journal.ts';
import { makeAuthority, type TestAuthority } from './certificates.ts';
import { FakeController, type FakeOptions } from './fake-controller.ts';
import { LocalCommands } from './local-commands.ts';
import { MemoryHost } from './memory.ts';

/** An agent and a fake controller, connected over loopback, with state in a temporary directory. */
export class TestSite {
  readonly controller: FakeController;
  readonly authority: TestAuthority;
  readonly settings: Settings;
  readonly sealingKey: string;
  readonly memory = new MemoryHost();
  readonly commands = new LocalCommands();
  readonly lines: string[] = [];
  readonly fatal: unknown[] = [];
  agent: Agent | undefined;
  #generation = 0;

  static async start(options: FakeOptions = {}): Promise<TestSite> {
    const authority = await makeAuthority();
    const controller = await FakeController.start(authority, options);
    const dir = mkdtempSync(join(tmpdir(), 'agent-'));
    const sealing = makeSealingKeys();
    const settings = {
      controller: controller.url,
      host: 'db-1',
      stateFolder: join(dir, 'state'),
      runFolder: join(dir, 'run'),
      settingsFolder: dir,
    };
    const files = settingsFiles(dir);
    const { certificate, key } = await authority.host('db-1');
    mkdirSync(settings.stateFolder);
    const contents = { certificate, key, ca: authority.ca, sealingKey: sealing.privateKey };
    for (const [name, content] of Object.entries(contents)) writeFileSync(files[name as keyof typeof files], content);
    return new TestSite(controller, authority, settings, sealing.publicKey);
  }

  private constructor(controller: FakeController, authority: TestAuthority, settings: Settings, sealingKey: string) {
    this.controller = controller;
    this.authority = authority;
    this.settings = settings;
    this.sealingKey = sealingKey;
  }

  startAgent(overrides: Partial<AgentOptions> = {}): Agent {
    // A real agent exits before the next one starts. Here the old agent's last steps keep running, so discard its
    // journal writes.
    const generation = ++this.#generation;
    const disk: JournalDisk = {
      write: (file, bytes, position) =>
        generation === this.#generation ? realDisk.write(file, bytes, position) : bytes.length,
      sync: realDisk.sync,
    };
    this.agent = startAgent({
      settings: this.settings,
      commands: this.commands,
      restartLedger: this.memory,
      hostFor: this.hostFor,
      providers: this.memory.providers,
      gatherFacts: () => Promise.reject(new Error('no facts in this test')),
      hashFacts: () => 'ab'.repeat(32) as Sha256,
      simulate: async () => ({ files: [], packages: [], unknown: [] }),
      answerAsk: async (ask, reveal) => ({
        is: 'value',
        value: ask.ask === 'redis' ? reveal(ask.password ?? '') : ask.ask,
      }),
      log: (level, message, about) => void this.lines.push(`${level} ${message} ${JSON.stringify(about ?? {})}`),
      onFatal: (error) => void this.fatal.push(error),
      journal: { reserveBytes: 4096, disk },
      checkParams: () => undefined,
      random: () => Math.random() / 20,
      ...overrides,
    });
    return this.agent;
  }

  /** Creates a host that runs commands as child processes, with the same IDs that the real agent uses. */
  readonly hostFor: HostFor = ({ id, hide, onOutput }) => {
    let count = 0;
    return { ...this.memory.host, run: (command) => this.commands.run(`${id}.${count++}`, command, hide, onOutput) };
  };

  /** Stores a catalog for this host. */
  put(resources: readonly CatalogResource[], overrides: Partial<Catalog> = {}): Sha256 {
    const instance = 'redis@db-1' as InstanceId;
    const defaults = { formerly: [], undo: null, secrets: [] };
    return this.controller.put({
      schema: 'rolecall/catalog/1',
      instance,
      ...defaults,
      resources: [...resources],
      ...overrides,
    });
  }

  applyMessage(resources: readonly CatalogResource[], overrides: Partial<ToAgentOf<'apply'>> = {}): ToAgentOf<'apply'> {
    const assignment = assignmentNamed(1);
    const base = { type: 'apply' as const, assignment, sealed: [], term: 1, notAfter: Date.now() + 60_000 };
    return { ...base, catalog: this.put(resources), ...overrides };
  }

  async linked(): Promise<void> {
    await this.controller.until(() => this.controller.messages('hello').length > 0);
  }

  async end(): Promise<void> {
    await this.agent?.stop();
    await this.controller.stop();
    rmSync(this.settings.settingsFolder, { recursive: true, force: true });
  }
}

export const assignmentNamed = (attempt: number): AssignmentId =>
  `r-2026/redis@db-1/converge/${attempt}` as AssignmentId;
