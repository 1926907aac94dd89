import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { publishedPackages, ROOT } from './packages.ts';

/** npm flags for a quiet install that prefers the cache. */
const QUIET = ['--prefer-offline', '--no-audit', '--no-fund', '--loglevel=error'];

/** Exit status and output of a command. */
export interface CommandResult {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** A temporary user project with every package installed from its tarball. */
export class Installation {
  readonly #directory = mkdtempSync(join(tmpdir(), 'installed-'));
  readonly site = join(this.#directory, 'site');
  readonly #environment = {
    ...process.env,
    // Keep the checkout's own binaries off the PATH.
    PATH: (process.env.PATH ?? '')
      .split(':')
      .filter((part) => !part.startsWith(ROOT))
      .join(':'),
    NODE_OPTIONS: '',
    XDG_CACHE_HOME: join(this.#directory, 'cache'),
    ROLECALL_DATA: join(this.#directory, 'data'),
  };
  #controller: ChildProcess | undefined;

  /** Packs the output of `npm run build` and installs it. Throws if npm fails. */
  install(): void {
    const tarballs = join(this.#directory, 'tarballs');
    mkdirSync(tarballs);
    const folders = publishedPackages().map(({ folder }) => `./${folder}/dist`);
    this.#npm(['pack', '--silent', '--pack-destination', tarballs, ...folders], ROOT);
    mkdirSync(this.site);
    writeFileSync(join(this.site, 'package.json'), '{ "private": true }\n');
    const files = publishedPackages().map(({ manifest: { name, version } }) =>
      join(tarballs, `${name.replace('@', '').replace('/', '-')}-${version}.tgz`),
    );
    this.#npm(['install', ...QUIET, ...files], this.site);
  }

  /** Installs another major version of Node next to the site, and returns the path of its binary. */
  node(major: number): string {
    const name = `node-linux-${process.arch}`;
    const prefix = join(this.#directory, `node-${major}`);
    mkdirSync(prefix);
    this.#npm(['install', ...QUIET, '--prefix', prefix, `${name}@${major}`], prefix);
    return join(prefix, 'node_modules', name, 'bin/node');
  }

  run(program: string, ...args: readonly string[]): CommandResult {
    const { status, stdout, stderr } = spawnSync(program, args, {
      cwd: this.site,
      env: this.#environment,
      encoding: 'utf8',
      timeout: 300_000,
    });
    return { status, stdout, stderr };
  }

  /** Starts a controller as a user would, and returns its URL once it is serving. */
  async serve(): Promise<string> {
    const args = ['serve', '--port', '0', '--advertise', '127.0.0.1'];
    const child = spawn('node_modules/.bin/controller', args, { cwd: this.site, env: this.#environment });
    this.#controller = child;
    let output = '';
    for (const stream of [child.stdout, child.stderr]) {
      stream.on('data', (bytes: Buffer) => {
        output += bytes.toString();
      });
    }
    for (let tries = 0; !output.includes('is listening on'); tries++) {
      if (tries > 600 || child.exitCode !== null) throw new Error(`controller serve: ${output}`);
      await wait(200);
    }
    return /https:\/\/[\d.]+:\d+/.exec(output)?.[0] ?? '';
  }

  async remove(): Promise<void> {
    const child = this.#controller;
    if (child !== undefined && child.exitCode === null) {
      const exited = new Promise((resolve) => child.on('exit', resolve));
      child.kill('SIGTERM');
      await exited;
    }
    rmSync(this.#directory, { recursive: true, force: true });
  }

  #npm(args: readonly string[], cwd: string): void {
    execFileSync('npm', args, { cwd, env: this.#environment, stdio: ['ignore', 'ignore', 'inherit'] });
  }
}
