import { mkdirSync, mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Agent, type Commands, enrol, type Settings, settingsFiles, startAgent } from '@rolecall/agent';
import type { Endpoint } from './live-controller.ts';

/** A real in-process agent for testing the connection. It is never given work that changes the machine. */
export class ConnectedTestAgent {
  readonly files: ReturnType<typeof settingsFiles>;
  readonly lines: string[] = [];
  readonly #settings: Settings;
  readonly #commands: Commands | undefined;
  #agent: Agent | undefined;

  private constructor(settings: Settings, commands: Commands | undefined) {
    this.#commands = commands;
    this.#settings = settings;
    this.files = settingsFiles(settings.settingsFolder);
  }

  /** Enrolls and starts an agent. It runs ad-hoc commands only if `commands` is given. */
  static async enrolled(live: Endpoint, host: string, commands?: Commands): Promise<ConnectedTestAgent> {
    const directory = mkdtempSync(join(live.folder, 'agent-'));
    const settingsFolder = join(directory, 'settings');
    const stateFolder = join(directory, 'state');
    mkdirSync(stateFolder);
    const { token } = await live.token({ host });
    const controller = { url: live.url, ca: live.ca };
    await enrol({ controller, token, hostname: host, settingsFolder, stateFolder, force: false });
    const settings = { controller: live.url, host, stateFolder, runFolder: join(directory, 'run'), settingsFolder };
    const agent = new ConnectedTestAgent(settings, commands);
    agent.start();
    return agent;
  }

  start(): void {
    const unsupported = () => Promise.reject(new Error('this agent is given no work'));
    const unsupportedRestarts = { expect: unsupported, confirm: unsupported, withdraw: unsupported };
    this.#agent = startAgent({
      settings: this.#settings,
      commands: this.#commands ?? {
        run: unsupported,
        startedFor: async () => [],
        settle: unsupported,
        replay: unsupported,
        keyboardOf: () => '/nowhere',
        cancel: unsupported,
        forget: unsupported,
      },
      restartLedger: unsupportedRestarts as unknown as Parameters<typeof startAgent>[0]['restartLedger'],
      hostFor: () => {
        throw new Error('this agent is given no work');
      },
      providers: {},
      gatherFacts: unsupported,
      hashFacts: () => {
        throw new Error('no facts here');
      },
      simulate: async () => ({ files: [], packages: [], unknown: [] }),
      answerAsk: unsupported,
      log: (level, message, about) => void this.lines.push(`${level} ${message} ${JSON.stringify(about ?? {})}`),
      onFatal: (error) => void this.lines.push(`fatal ${error}`),
      journal: { reserveBytes: 4_096 },
      random: () => Math.random() / 10,
    });
  }

  async stop(): Promise<void> {
    await this.#agent?.stop();
    this.#agent = undefined;
  }

  /** The key and certificate that it will present on its next connection. */
  get shown(): { readonly key: string; readonly cert: string } {
    return { key: readFileSync(this.files.key, 'utf8'), cert: readFileSync(this.files.certificate, 'utf8') };
  }
}
