import { randomUUID } from 'node:crypto';
import {
  type HostName,
  type Input,
  REVISION_OF_TERMINALS,
  type Report,
  type TerminalSize,
  type ToAgentOf,
} from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { shellLine } from '@rolecall/protocol/shell-quote';
import type { Operators } from '../../auth/operators/operators.ts';
import type { Secrets } from '../../auth/secrets/secrets.ts';
import type { Caller } from '../../contract/handler.ts';
import type { HubListener } from '../../contract/hub.ts';
import type { Services } from '../../contract/services.ts';
import { whyOffline } from '../../contract/why-offline.ts';
import { recordAuditEntry } from '../../store/access/audit.ts';
import { addCommand, endCommand } from '../../store/commands/commands.ts';
import { addShell, addShellSize, openShells, sizesAfter } from '../../store/commands/shells.ts';
import { afterCommit, commit, type StoreWrite } from '../../store/core/commit.ts';
import { findHost } from '../../store/hosts/hosts.ts';
import { ShellInputBuffer } from './input-buffer.ts';
import { OpenShell } from './open-shell.ts';

/** Maximum lifetime of a shell, enforced by the host. */
const MAX_LIFETIME_MS = 86_400_000;
/** How long to wait beyond that for a host to report how the shell ended. */
const REPORT_GRACE_MS = 3_600_000;
/** Maximum number of open shells across all hosts. */
const MAX_OPEN = 500;
/** Interval for resending a hang-up to a shell that has not ended. */
const HANG_UP_RETRY_MS = 30_000;
/** Maximum number of recorded resizes per terminal. Later ones are applied but not recorded. */
const MAX_SIZES = 10_000;
/** Starts root's login shell. */
const LOGIN_SHELL = ['/bin/sh', '-c', 'exec "$SHELL" -l'];
const PIPED: TerminalSize = { columns: 80, rows: 24 };

export interface ShellDeps extends Pick<Services, 'database' | 'hub' | 'log'> {
  readonly secrets: Pick<Secrets, 'hide'>;
  readonly operators: Pick<Operators, 'ownerOf' | 'onEnd'>;
}

/** Manages the shells running on hosts. Forwards their input, and wakes followers when there is an update. */
export class Shells implements HubListener {
  readonly #deps: ShellDeps;
  readonly #open = new Map<string, OpenShell>();
  readonly #sweepTimer: NodeJS.Timeout;

  private constructor(deps: ShellDeps) {
    this.#deps = deps;
    deps.hub.listen(this);
    const failed = (err: unknown): void => deps.log.error({ err }, 'could not end abandoned shells');
    this.#sweepTimer = setInterval(() => void this.#sweep().catch(failed), HANG_UP_RETRY_MS).unref();
  }

  /** Takes over the shells that were open before the controller restarted. */
  static async open(deps: ShellDeps): Promise<Shells> {
    const shells = new Shells(deps);
    for (const shell of await openShells(deps.database)) {
      const sizes = await sizesAfter(deps.database, shell.id, 0);
      const open = new OpenShell(shell, new ShellInputBuffer(), sizes.length, () => shells.end(shell.id));
      open.size = sizes.at(-1);
      await shells.#track(open);
    }
    return shells;
  }

  /** @throws ControllerError `not_found`, `unreachable`, `agent_too_old`, `busy` */
  async open({ host, argv, size }: Input<'shell.open'>, { operator }: Pick<Caller, 'operator'>): Promise<string> {
    const { database, hub, secrets } = this.#deps;
    this.#checkHost(host);
    const id = randomUUID();
    const redacted = (argv ?? []).map((arg) => secrets.hide(arg));
    const subject = shellLine([host, id, ...redacted]);
    const tty = size !== undefined;
    await commit(
      database,
      recordAuditEntry({ operator, verb: 'shell.open', subject }),
      addCommand({ id, host, operator, argv: redacted }),
      addShell(id, tty),
      ...(tty ? [addShellSize(id, 1, size)] : []),
    );
    const open = new OpenShell({ id, host, operator, tty }, new ShellInputBuffer(0), tty ? 1 : 0, () => this.end(id));
    open.size = size;
    await this.#track(open);
    const more = { tty, timeoutMs: MAX_LIFETIME_MS, interactive: size ?? PIPED };
    open.start = { type: 'command', command: id, argv: [...(argv ?? LOGIN_SHELL)], ...more };
    hub.send(host, open.start);
    return id;
  }

  /** Returns a shell that is running or has just ended. */
  find(id: string): OpenShell | undefined {
    return this.#open.get(id);
  }

  /** Queues input for a shell. Resolves once the buffer has room for more. */
  async type({ id, typist, number, bytes, last }: Input<'shell.type'>, signal: AbortSignal): Promise<void> {
    const open = this.#running(id);
    open.typed.accept(typist, number, Buffer.from(bytes, 'base64'), last === true);
    this.#pump(open);
    const aborted = new Promise<void>((resolve) => signal.addEventListener('abort', () => resolve(), { once: true }));
    while (!open.typed.hasRoom && !open.hasEnded && !signal.aborted) await Promise.race([open.news, aborted]);
  }

  async resize(id: string, size: TerminalSize): Promise<void> {
    const open = this.#running(id);
    open.size = size;
    this.#send(open, { type: 'resize', command: id, size });
    if (open.sizes < MAX_SIZES) await commit(this.#deps.database, addShellSize(id, ++open.sizes, size));
    open.tell();
  }

  end(id: string): void {
    const open = this.#open.get(id);
    if (open === undefined || open.hasEnded) return;
    open.isEnding = true;
    this.#send(open, { type: 'hangUp', command: id });
  }

  close(): void {
    clearInterval(this.#sweepTimer);
    for (const open of this.#open.values()) open.close();
  }

  linked(host: HostName): void {
    for (const open of this.#shellsOn(host)) {
      const { id } = open.shell;
      // Agents deduplicate commands by id.
      if (open.start !== undefined) this.#deps.hub.send(host, open.start);
      const { size } = open;
      if (open.shell.tty && size !== undefined) {
        const { columns, rows } = size;
        this.#send(open, { type: 'resize', command: id, size: { columns, rows } });
      }
      open.typed.relinked();
      // The reply tells us how much input the host received before our restart.
      if (open.typed.isUnknown) this.#send(open, { type: 'type', command: id, at: 0, bytes: '' });
      this.#pump(open);
      if (open.isEnding) this.end(id);
      open.tell();
    }
  }

  unlinked(host: HostName): void {
    for (const open of this.#shellsOn(host)) open.tell();
  }

  output(_: HostName, { of }: { readonly of: string }): void {
    const open = this.#open.get(of);
    if (open === undefined) return;
    open.start = undefined;
    open.tell();
  }

  typed(host: HostName, { command, bytes, again }: { command: string; bytes: number; again?: true | undefined }): void {
    const open = this.#open.get(command);
    if (open?.shell.host !== host) return;
    open.typed.taken(bytes, again === true);
    this.#pump(open);
    open.tell();
  }

  report(_: HostName, report: Report): readonly StoreWrite[] {
    if (report.report !== 'command') return [];
    const open = this.#open.get(report.command);
    // Wait until the report is stored, because followers read the result from the store.
    return open === undefined ? [] : [afterCommit(() => open.ended(report.bytes ?? 0))];
  }

  async #track(open: OpenShell): Promise<void> {
    const { operators } = this.#deps;
    const { id, operator } = open.shell;
    this.#open.set(id, open);
    const owner = await operators.ownerOf(operator);
    if (owner === undefined) open.isEnding = true;
    const unsubscribe = owner === undefined ? () => {} : operators.onEnd(owner, () => this.end(id));
    void this.#removeWhenDone(open).then(unsubscribe);
  }

  async #removeWhenDone(open: OpenShell): Promise<void> {
    while (!open.isOver({ terminal: 0, stdout: 0, stderr: 0, sizes: 0 })) await open.news;
    this.#open.delete(open.shell.id);
  }

  #checkHost(host: HostName): void {
    const { database, hub } = this.#deps;
    if (findHost(database, host) === undefined)
      throw new ControllerError('not_found', `unknown host ${host}`, { hint: 'list hosts with: controller hosts' });
    const revision = hub.revisionOf(host);
    if (revision === undefined) {
      throw new ControllerError('unreachable', `cannot open a shell: ${whyOffline(this.#deps.hub, host)}`, {
        hint: 'see when it disconnected with: controller hosts; on the host, run: systemctl status rolecall-agent',
      });
    }
    if (revision < REVISION_OF_TERMINALS) {
      throw new ControllerError('agent_too_old', `the agent on ${host} is too old to open a shell`, {
        hint: `upgrade it with: controller hosts upgrade ${host}`,
      });
    }
    if (this.#open.size >= MAX_OPEN)
      throw new ControllerError('busy', `too many open shells (limit: ${MAX_OPEN}): close one first`, {
        hint: 'controller shell --list',
      });
  }

  #running(id: string): OpenShell {
    const open = this.#open.get(id);
    if (open !== undefined && !open.hasEnded) return open;
    throw new ControllerError('shell_ended', 'this shell has ended');
  }

  #shellsOn(host: HostName): readonly OpenShell[] {
    return [...this.#open.values()].filter(({ shell, hasEnded }) => shell.host === host && !hasEnded);
  }

  #pump(open: OpenShell): void {
    if (!this.#canSend(open)) return;
    for (let part = open.typed.next(); part !== undefined; part = open.typed.next()) {
      const { bytes, ...more } = part;
      this.#send(open, { type: 'type', command: open.shell.id, ...more, bytes: Buffer.from(bytes).toString('base64') });
    }
  }

  #canSend({ shell }: OpenShell): boolean {
    return (this.#deps.hub.revisionOf(shell.host) ?? 0) >= REVISION_OF_TERMINALS;
  }

  #send(open: OpenShell, message: ToAgentOf<'type' | 'resize' | 'hangUp'>): void {
    if (this.#canSend(open)) this.#deps.hub.send(open.shell.host, message);
  }

  async #sweep(): Promise<void> {
    for (const open of this.#open.values()) if (open.isEnding) this.end(open.shell.id);
    for (const { id, started } of await openShells(this.#deps.database))
      if (started < Date.now() - MAX_LIFETIME_MS - REPORT_GRACE_MS) await this.#giveUp(id);
  }

  async #giveUp(id: string): Promise<void> {
    const fault = { code: 'never_heard', message: "the host never reported the shell's exit status" } as const;
    await commit(this.#deps.database, endCommand(id, { exitCode: null, signal: null, fault }));
    this.#open.get(id)?.ended(0);
  }
}
