import { spawn } from 'node:child_process';
import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { LiveController } from '../../packages/controller/src/testing/live-controller.ts';
import { LiveHost } from './live-host.ts';

const MODULES = join(import.meta.dirname, '../../node_modules');
const PROGRAM = join(import.meta.dirname, '../../packages/controller/bin/controller.js');

export interface Ran {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** A real controller with simulated hosts. */
export class LiveFleet {
  readonly live: LiveController;
  readonly #hosts: ReadonlyMap<string, LiveHost>;

  private constructor(live: LiveController, hosts: readonly LiveHost[]) {
    this.live = live;
    this.#hosts = new Map(hosts.map((host) => [host.agent.host, host]));
  }

  static async open(names: readonly string[], options?: Parameters<typeof LiveController.open>[0]): Promise<LiveFleet> {
    const live = await LiveController.open(options);
    symlinkSync(MODULES, join(live.folder, 'node_modules'));
    return new LiveFleet(live, await Promise.all(names.map((name, i) => LiveHost.open(live, name, i))));
  }

  host(name: string): LiveHost {
    const host = this.#hosts.get(name);
    if (host === undefined) throw new Error(`there is no host ${name}`);
    return host;
  }

  /** Writes a site file in a directory from which our packages resolve, and returns its path. */
  site(text: string, name = 'site.ts'): string {
    const file = join(this.live.folder, name);
    writeFileSync(file, text);
    return file;
  }

  /** Runs the CLI in a child process. */
  async run(...args: readonly string[]): Promise<Ran> {
    const { data, folder } = this.live;
    const child = spawn(process.execPath, [PROGRAM, ...args], {
      cwd: folder,
      stdio: ['ignore', 'pipe', 'pipe'],
      // Hints repeat --data, but not the environment, so tests can quote them.
      env: {
        ...process.env,
        NODE_OPTIONS: '',
        ROLECALL_DATA: data,
        ROLECALL_CONTEXT: undefined,
        ROLECALL_CONTROLLER: undefined,
      },
    });
    const output = { stdout: '', stderr: '' };
    for (const stream of ['stdout', 'stderr'] as const)
      child[stream].setEncoding('utf8').on('data', (chunk: string) => {
        output[stream] += chunk;
      });
    const code = await new Promise<number | null>((resolve) => child.on('close', resolve));
    return { code, ...output };
  }

  async close(): Promise<void> {
    await this.live.close();
  }
}
