import { ARTIFACT_RECORD, type ArtifactRecord, layoutOf } from './artifact/record.ts';
import { ResourceError } from './contract/error.ts';
import type {
  Asker,
  Command,
  Completed,
  Entry,
  FileGuard,
  FileWrite,
  Host,
  HostLink,
  PendingRestart,
  Unpacking,
} from './contract/host.ts';
import { lastLines, succeeded } from './host/checked.ts';
import type { Given } from './testing/case-rules.ts';
import { FakeCommands } from './testing/fake-commands.ts';
import { MemoryFiles } from './testing/memory-files.ts';

export type { CommandRule, Given, GivenEntry, Later } from './testing/case-rules.ts';

/**
 * An in-memory host for tests. Programs are simulated by rules that define their output and effects. It records all
 * writes and commands, and waits take no real time. A command that matches no rule is a bug in the test, and throws.
 */
export class FakeHost implements Host {
  /** A log of writes: `write /etc/motd`, `attributes …`, `directory …`, `link …`, `remove …`. */
  readonly writes: string[] = [];
  /** Every command passed to `run`. Queries aren't included. */
  readonly commands: Command[] = [];
  /** The options of each query that specified any. */
  readonly askers: Asker[] = [];
  readonly #files = new MemoryFiles();
  readonly #programs: FakeCommands;
  readonly #pendingRestarts: Map<string, readonly PendingRestart[]>;
  readonly #facts: unknown;
  readonly link: HostLink | undefined;

  constructor(given: Given = {}) {
    for (const [path, entry] of Object.entries(given.files ?? {})) this.#files.place(path, entry);
    this.#facts = given.facts;
    this.link = given.link && this.#linkTo(given.link);
    this.#pendingRestarts = new Map(Object.entries(given.pendingRestarts ?? given.owed ?? {}));
    this.#programs = new FakeCommands(given.commands ?? [], given.marks ?? {}, (path, entry) =>
      this.#files.place(path, entry),
    );
  }

  /** Clears the recorded writes and commands. */
  forget(): void {
    this.writes.length = 0;
    this.commands.length = 0;
  }

  /** Adds a pending action for a service, as the engine does before a write. */
  addPendingRestart(service: string, restart: PendingRestart): void {
    this.#pendingRestarts.set(service, [...(this.#pendingRestarts.get(service) ?? []), restart]);
  }

  /** @deprecated Use `addPendingRestart`. */
  owe(service: string, restart: PendingRestart): void {
    this.addPendingRestart(service, restart);
  }

  async stat(path: string): Promise<Entry | undefined> {
    return this.#files.stat(path);
  }

  async list(path: string): Promise<readonly string[]> {
    return this.#files.list(path);
  }

  async readFile(path: string, only?: FileGuard): Promise<Uint8Array> {
    const { owner, mode } = this.#files.stat(path) ?? {};
    if (only?.owner !== undefined && only.owner !== owner) {
      throw new ResourceError('not_its_own', `${path} belongs to ${owner}, not to ${only.owner}`);
    }
    if (only?.mode !== undefined && only.mode !== mode) throw new ResourceError('unreadable', `${path} was changed`);
    return this.#files.read(path);
  }

  async writeFile(path: string, { content, owner, group, mode, validate, replacesLink }: FileWrite): Promise<void> {
    if (validate !== undefined) this.#validate(path, validate);
    if (replacesLink && (await this.stat(path))?.type === 'link') await this.removeEntry(path);
    this.#files.put(path, 'file', { owner, group, mode }, content);
    this.writes.push(`write ${path}`);
  }

  async makeDirectory(path: string, attributes: Pick<Entry, 'owner' | 'group' | 'mode'>): Promise<void> {
    this.#files.put(path, 'directory', attributes, new Uint8Array());
    this.writes.push(`directory ${path}`);
  }

  async makeLink(path: string, target: string): Promise<void> {
    this.#files.put(path, 'link', { owner: 'root', group: 'root', mode: 0o777 }, target);
    this.writes.push(`link ${path}`);
  }

  async setAttributes(path: string, attributes: Pick<Entry, 'owner' | 'group' | 'mode'>): Promise<void> {
    this.#files.attribute(path, attributes);
    this.writes.push(`attributes ${path}`);
  }

  async removeEntry(path: string): Promise<void> {
    this.#files.remove(path);
    this.writes.push(`remove ${path}`);
  }

  async query(argv: readonly string[], as?: Asker): Promise<Completed> {
    if (as !== undefined) this.askers.push(as);
    return this.#programs.answer(argv);
  }

  async run({ next = [], ...command }: Command): Promise<Completed> {
    let completed = this.#runOne(command);
    for (const [index, argv] of next.entries()) {
      if (completed.exitCode !== 0) break;
      completed = { ...this.#runOne({ ...command, argv }), reached: index + 1 };
    }
    return completed;
  }

  #runOne(command: Command): Completed {
    this.commands.push(command);
    return this.#programs.answer(command.argv);
  }

  /** Every fake artifact contains a single file, `payload`. */
  async unpack(artifact: Unpacking): Promise<void> {
    const { folder, sha256 } = artifact;
    this.#files.clear(folder);
    const record: ArtifactRecord = {
      sha256,
      at: new Date().toISOString(),
      entries: ['payload'],
      layout: layoutOf(artifact),
    };
    this.#files.place(`${folder}/payload`, sha256);
    this.#files.place(`${folder}/${ARTIFACT_RECORD}`, JSON.stringify(record));
    this.writes.push(`unpack ${folder}`);
  }

  async owed(service: string): Promise<readonly PendingRestart[]> {
    return this.#pendingRestarts.get(service) ?? [];
  }

  async settle(service: string): Promise<void> {
    this.#pendingRestarts.delete(service);
  }

  async facts(): Promise<unknown> {
    return this.#facts;
  }

  async pause(ms: number): Promise<void> {
    this.#programs.pass(ms);
  }

  #linkTo({ host, port, isReached }: NonNullable<Given['link']>): HostLink {
    const reconnect = async (withinMs: number): Promise<boolean> => {
      if (!isReached) this.#programs.pass(withinMs);
      return isReached;
    };
    return { controller: { host, port }, witness: '/run/rolecall/linked', reconnect };
  }

  #validate(path: string, argv: readonly string[]): void {
    const completed = this.#programs.answer(argv);
    if (succeeded(completed)) return;
    throw new ResourceError('invalid_content', `the new content of ${path} was refused.`, {
      command: argv,
      lastLines: lastLines(completed),
    });
  }
}
