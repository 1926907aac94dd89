import { execFileSync, spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { formatImport, importProject } from '@rolecall/ansible/convert';
import type { Json } from '@rolecall/protocol';
import type { Host } from '@rolecall/roles/provider';
import { type Resource, resourcesIn } from './model.ts';
import { TestAgent } from './model-host.ts';

/** Runs commands and modules on this machine. */
class LoopbackHost extends TestAgent {
  /** The output that a run's log would show. */
  log = '';

  protected applyBuiltIn({ kind, key, params: { argv, unless, content, encoding, mode } }: Resource): boolean {
    if (kind === 'file') {
      const isChanged = !existsSync(key) || readFileSync(key, encoding ?? 'utf8') !== content;
      writeFileSync(key, content, { mode, encoding });
      return isChanged;
    }
    if (kind !== 'command') throw new Error(`unexpected resource of kind ${kind}`);
    if (unless !== undefined && spawnSync(unless[0], unless.slice(1)).status === 0) return false;
    execFileSync(argv[0], argv.slice(1));
    return true;
  }

  protected readonly host: Partial<Host> = {
    stat: async (path) => (existsSync(path) ? { type: 'file', mode: 0, owner: '', group: '', size: 0 } : undefined),
    makeDirectory: async (path, { mode }) => mkdirSync(path, { mode }),
    readFile: async (path) => readFileSync(path),
    writeFile: async (path, { content, mode }) => writeFileSync(path, content, { mode }),
    removeEntry: async (path) => rmSync(path),
    run: async ({ argv: [program = '', ...args], input }) => {
      // The launcher drops its privileges, so it needs a Python that every user can read.
      const { status, stdout, stderr } = spawnSync(program, args, {
        input,
        encoding: 'utf8',
        env: { PATH: '/usr/bin:/bin' },
      });
      this.log += `${args.join(' ')}\n${stdout}${stderr}`;
      return { exitCode: status, signal: null, timedOut: false, stdout, stderr };
    },
  };
}

const contentsOf = (dir: string) =>
  Object.fromEntries(
    readdirSync(dir, { recursive: true, encoding: 'utf8' }).map((name) => {
      const stat = statSync(join(dir, name));
      return [name, [stat.mode, stat.isFile() && readFileSync(join(dir, name), 'latin1'), stat.uid, stat.gid]];
    }),
  );

function runPlaybook(project: string, vars: object): void {
  const local = {
    ansible_connection: 'local',
    ansible_python_interpreter: '/usr/bin/python3',
    ansible_become_method: 'su',
    ansible_su_flags: '-s /bin/sh',
    ansible_pipelining: true,
  };
  const { status, stdout } = spawnSync('ansible-playbook', ['site.yml', '-e', JSON.stringify({ ...local, ...vars })], {
    cwd: project,
    env: { ...process.env, LC_ALL: 'C.UTF-8' },
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  if (status !== 0) throw new Error(`ansible-playbook failed: ${stdout.slice(-2000)}`);
}

const CONTROLLER = join(import.meta.dirname, '../../packages/controller/bin/controller.js');

/** Checks the types, and that the site and the provider of host tasks can be bundled within their limits. */
function validate(site: string) {
  const args = [CONTROLLER, 'validate', site];
  const { status, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8', timeout: 300_000 });
  return { status: status === 0 ? 0 : stderr };
}

/** Runs the project in host-tasks/ with Ansible and as a site, three times each, and compares the files. Requires root. */
export async function checkHostTasks(project: string): Promise<void> {
  const [into, scratch] = [join(project, 'rolecall'), mkdtempSync(join(tmpdir(), 'host-tasks-'))];
  const [theirs, ours] = [join(scratch, 'ansible'), join(scratch, 'rolecall')];
  try {
    for (const dir of [theirs, ours]) mkdirSync(dir);
    cpSync(join(import.meta.dirname, 'host-tasks'), project, { recursive: true });
    const { findings } = importProject({
      folder: project,
      playbook: join(project, 'site.yml'),
      into,
      withModules: true,
    });
    expect(findings.left).toEqual([]);
    expect(findings.differences.map(({ what }) => what)).toContainEqual(
      expect.stringContaining('steps of a procedure'),
    );
    await formatImport(into);
    expect(validate(join(into, 'site.ts'))).toMatchObject({ status: 0 });
    const resourcesOf = resourcesIn((await import(join(into, 'site.ts'))).default);
    const host = new LoopbackHost();
    const apply = (vars: Readonly<Record<string, Json>>) => {
      const text = JSON.stringify(resourcesOf('web1', { ...vars, dir: ours }));
      return host.applyAll(JSON.parse(text.replace(/\/(run|var\/lib)\/rolecall-ansible/g, join(scratch, 'state'))));
    };
    for (const release of [1, 1, 2]) {
      // That role keeps no state, so one run of it is enough.
      const vars = { release, reads_project: release === 2 };
      runPlaybook(project, { ...vars, dir: theirs });
      await apply(vars);
      expect(contentsOf(ours)).toEqual(contentsOf(theirs));
    }
    expect(contentsOf(ours).label?.[1]).toBe('script got 1.2, 42, nobody green 1.2, 2, 1\n');
    expect(Object.keys(contentsOf(ours))).toEqual(
      expect.arrayContaining(['b.conf.j2', 'ann.pub', 'host-filters', 'tree/.hidden', 'contents/a/b/c.txt']),
    );
    expect(() => apply({ rolecall_confirmed: [] })).toThrow("add 'is-the-backup-done' to");
    expect(() => apply({ snippet_path: 'elsewhere' })).toThrow('elsewhere, but that path was not known in advance');
    await expect(apply({ release: 2, status: 1 })).rejects.toThrow(
      /^Fail on request failed; `no_log` hides the reason$/,
    );
    expect(host.log).not.toContain('hidden-token');
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}
