import { randomUUID } from 'node:crypto';
import {
  type HostName,
  type Input,
  REVISION_OF_TERMINALS,
  type Report,
  type TerminalSize,
  type ToAgentOf,
} from '@rolecall/protocol';
import type { Caller } from '../contract/handler.ts';
import type { HubListener } from '../contract/hub.ts';
import type { Services } from '../contract/services.ts';
import { whyOffline } from '../contract/why-offline.ts';
import { ControllerError } from '../error.ts';
import type { Operators } from '../operators/operators.ts';
import type { Secrets } from '../secrets/secrets.ts';
import { commit } from '../store/commit.ts';
import { findHost } from '../store/hosts.ts';
import { openShells, sizesAfter } from '../store/shells.ts';
import { OpenShell } from './open-shell.ts';
import { Typed } from './typed.ts';

/** The host itself ends a shell that is older, in milliseconds. */
const LONGEST_MS = 86_400_000;
/** A host that is away for longer than this after that will not tell how it ended. */
const GIVEN_UP_MS = 3_600_000;
/** Shells that are open at once, over all hosts. */
const MAX_OPEN = 500;
/** So often a shell is told to end that does not, in milliseconds. */
const INSIST_MS = 30_000;
/** Sizes that are kept of one terminal; later ones are set and not recorded. */
const MAX_SIZES = 10_000;
/** root's own shell, whichever that is. */
const LOGIN_SHELL = ['/bin/sh', '-c', 'exec "$SHELL" -l'];
const PIPED: TerminalSize = { columns: 80, rows: 24 };

export interface ShellParts extends Pick<Services, 'database' | 'hub'> {
  readonly secrets: Pick<Secrets, 'hide'>;
  readonly operators: Pick<Operators, 'ownerOf' | 'onEnd'>;
}

/** The shells that run on hosts: what is typed goes there, and whoever follows one is woken when something comes. */
export class Shells implements HubListener {
  readonly #parts: ShellParts;
  readonly #open = new Map<string, OpenShell>();
  readonly #insisting: NodeJS.Timeout;

  constructor(parts: ShellParts) {
    this.#parts = parts;
    // Those that a former controller had open go on.
    for (const shell of openShells(parts.database))
      this.#keep(
        new OpenShell(shell, new Typed(), sizesAfter(parts.database, shell.id, 0).length, () => this.end(shell.id)),
      );
    parts.hub.listen(this);
    this.#insisting = setInterval(() => this.#insist(), INSIST_MS).unref();
  }

  /** @throws ControllerError `not_found`, `unreachable`, `agent_too_old`, `busy` */
  open({ host, argv, size }: Input<'shell.open'>, { operator }: Pick<Caller, 'operator'>): string {
    const { database, hub, secrets } = this.#parts;
    this.#checkHost(host);
    const id = randomUUID();
    const shown = (argv ?? []).map((word) => secrets.hide(word));
    const subject = [host, id, ...shown].join(' ');
    const tty = size !== undefined;
    commit(
      database,
      ['recordDeed', { operator, verb: 'shell.open', subject }],
      ['addCommand', { id, host, operator, argv: shown }],
      ['addShell', id, tty],
      ...(tty ? [['addShellSize', id, 1, size] as const] : []),
    );
    const open = new OpenShell({ id, host, operator, tty }, new Typed(0), tty ? 1 : 0, () => this.end(id));
    this.#keep(open);
    const more = { tty, timeoutMs: LONGEST_MS, interactive: size ?? PIPED };
    open.start = { type: 'command', command: id, argv: [...(argv ?? LOGIN_SHELL)], ...more };
    hub.send(host, open.start);
    return id;
  }

  /** The shell, while it runs and for a moment after. */
  find(id: string): OpenShell | undefined {
    return this.#open.get(id);
  }

  /** Resolves when there is room for more. */
  async type({ id, typist, number, bytes, last }: Input<'shell.type'>, signal: AbortSignal): Promise<void> {
    const open = this.#running(id);
    open.typed.accept(typist, number, Buffer.from(bytes, 'base64'), last === true);
    this.#pump(open);
    const left = new Promise<void>((resolve) => signal.addEventListener('abort', () => resolve(), { once: true }));
    while (!open.typed.hasRoom && !open.hasEnded && !signal.aborted) await Promise.race([open.news, left]);
  }

  resize(id: string, size: TerminalSize): void {
    const open = this.#running(id);
    if (open.sizes < MAX_SIZES) commit(this.#parts.database, ['addShellSize', id, ++open.sizes, size]);
    this.#say(open, { type: 'resize', command: id, size });
    open.tell();
  }

  end(id: string): void {
    const open = this.#open.get(id);
    if (open === undefined || open.hasEnded) return;
    open.isEnding = true;
    this.#say(open, { type: 'hangUp', command: id });
  }

  close(): void {
    clearInterval(this.#insisting);
    for (const open of this.#open.values()) open.close();
  }

  linked(host: HostName): void {
    for (const open of this.#on(host)) {
      const { id } = open.shell;
      // A host knows a repeat by its id.
      if (open.start !== undefined) this.#parts.hub.send(host, open.start);
      const [size] = sizesAfter(this.#parts.database, id, open.sizes - 1);
      if (open.shell.tty && size !== undefined) {
        const { columns, rows } = size;
        this.#say(open, { type: 'resize', command: id, size: { columns, rows } });
      }
      open.typed.relinked();
      // Its answer says how much was taken before we were restarted.
      if (open.typed.isUnknown) this.#say(open, { type: 'type', command: id, at: 0, bytes: '' });
      this.#pump(open);
      if (open.isEnding) this.end(id);
      open.tell();
    }
  }

  unlinked(host: HostName): void {
    for (const open of this.#on(host)) open.tell();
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

  report(_: HostName, report: Report): void {
    if (report.report !== 'command') return;
    const open = this.#open.get(report.command);
    // Told once it is stored: whoever hears of it reads the rest.
    if (open !== undefined) setImmediate(() => open.ended(report.bytes ?? 0));
  }

  #keep(open: OpenShell): void {
    const { operators } = this.#parts;
    const { id, operator } = open.shell;
    this.#open.set(id, open);
    const owner = operators.ownerOf(operator);
    if (owner === undefined) open.isEnding = true;
    const forget = owner === undefined ? () => {} : operators.onEnd(owner, () => this.end(id));
    void this.#forgetOnceOver(open).then(forget);
  }

  async #forgetOnceOver(open: OpenShell): Promise<void> {
    while (!open.isOver({ terminal: 0, stdout: 0, stderr: 0, sizes: 0 })) await open.news;
    this.#open.delete(open.shell.id);
  }

  #checkHost(host: HostName): void {
    const { database, hub } = this.#parts;
    if (findHost(database, host) === undefined)
      throw new ControllerError('not_found', `there is no host ${host}`, { hint: 'controller hosts lists them' });
    const revision = hub.revisionOf(host);
    if (revision === undefined) {
      throw new ControllerError(
        'unreachable',
        `${whyOffline(this.#parts.hub, host)}, so no shell can be opened there`,
        {
          hint: `controller hosts shows since when; on the host: systemctl status rolecall-agent`,
        },
      );
    }
    if (revision < REVISION_OF_TERMINALS) {
      throw new ControllerError('agent_too_old', `the agent of ${host} is too old for terminals`, {
        hint: `bring it up to date with: controller hosts upgrade ${host}`,
      });
    }
    if (this.#open.size >= MAX_OPEN)
      throw new ControllerError('busy', `${MAX_OPEN} shells are open: end one first`, {
        hint: 'controller shell --list',
      });
  }

  #running(id: string): OpenShell {
    const open = this.#open.get(id);
    if (open !== undefined && !open.hasEnded) return open;
    throw new ControllerError('shell_ended', 'this shell has ended');
  }

  #on(host: HostName): readonly OpenShell[] {
    return [...this.#open.values()].filter(({ shell, hasEnded }) => shell.host === host && !hasEnded);
  }

  #pump(open: OpenShell): void {
    if (!this.#reaches(open)) return;
    for (let part = open.typed.next(); part !== undefined; part = open.typed.next()) {
      const { bytes, ...more } = part;
      this.#say(open, { type: 'type', command: open.shell.id, ...more, bytes: Buffer.from(bytes).toString('base64') });
    }
  }

  #reaches({ shell }: OpenShell): boolean {
    return (this.#parts.hub.revisionOf(shell.host) ?? 0) >= REVISION_OF_TERMINALS;
  }

  #say(open: OpenShell, message: ToAgentOf<'type' | 'resize' | 'hangUp'>): void {
    if (this.#reaches(open)) this.#parts.hub.send(open.shell.host, message);
  }

  #insist(): void {
    for (const open of this.#open.values()) if (open.isEnding) this.end(open.shell.id);
    for (const { id, started } of openShells(this.#parts.database))
      if (started < Date.now() - LONGEST_MS - GIVEN_UP_MS) this.#giveUp(id);
  }

  #giveUp(id: string): void {
    const fault = { code: 'never_heard', message: 'its host has never said how it ended' };
    commit(this.#parts.database, ['endCommand', id, { exitCode: null, signal: null, fault }]);
    this.#open.get(id)?.ended(0);
  }
}
