import { randomUUID } from 'node:crypto';
import type { CommandEvent, HostName, Input, OutputChunk, Report } from '@rolecall/protocol';
import type { Caller } from '../contract/handler.ts';
import type { HubListener } from '../contract/hub.ts';
import type { Services } from '../contract/services.ts';
import { candidatesFor } from '../query/names-only.ts';
import { UNDECIDED } from '../query/refuse-undecided.ts';
import { classifyHosts } from '../query/select.ts';
import type { Secrets } from '../secrets/secrets.ts';
import { commit, commitTogether } from '../store/commit.ts';

/** Beside the command's own time: a link that was lost is back within this, or its host counts as unreachable. */
const GRACE_MS = 60_000;
/** Events that nobody has read; a reader that is slower than this loses output, and reads it with `runs logs` or not at all. */
const MAX_WAITING = 10_000;

interface Parts extends Pick<Services, 'audit' | 'database' | 'hub'> {
  readonly secrets: Pick<Secrets, 'hide'>;
}

/** Ad-hoc commands on many hosts at once, each told to whoever asked. */
export class AdHocCommands implements HubListener {
  readonly #parts: Parts;
  readonly #open = new Map<string, Reader>();

  constructor(parts: Parts) {
    this.#parts = parts;
    parts.hub.listen(this);
  }

  async *run(input: Input<'command.run'>, { operator, reach, visible, signal }: Caller): AsyncIterable<CommandEvent> {
    const { audit, secrets, database, hub } = this.#parts;
    const { fitting, unknown } = classifyHosts(
      database,
      hub.isLinked,
      input.where,
      candidatesFor(input.where, visible),
    );
    const hosts = fitting.map(({ host }) => host.name);
    reach?.check(hosts);
    // Whoever types a secret into a command shows it to the host's processes; here at least it stays unknown.
    const words = secrets.hide(input.argv.join(' '));
    audit.record({ operator, verb: 'command.run', subject: `${hosts.join(',')}: ${words}` });
    for (const host of unknown.filter((name) => reach?.has(name) ?? true)) {
      yield { is: 'unreachable', host, reason: UNDECIDED };
    }
    yield* this.on(hosts, input, { operator, signal, shown: input.argv.map((word) => secrets.hide(word)) });
  }

  /** The same on hosts that are known; `shown`: what is remembered of its words. */
  async *on(
    hosts: readonly HostName[],
    input: Omit<Input<'command.run'>, 'where'>,
    { operator, signal, shown }: Pick<Caller, 'operator' | 'signal'> & { readonly shown: readonly string[] },
  ): AsyncIterable<CommandEvent> {
    const reader = new Reader();
    const ids: string[] = [];
    const late = setTimeout(() => reader.giveUp(), input.timeoutMs + GRACE_MS);
    const leave = () => reader.close();
    signal.addEventListener('abort', leave);
    try {
      // Each is sent its command once that is stored, which happens for many of them at a time.
      await Promise.all(hosts.map((host) => this.#start(host, input, { operator, argv: shown }, reader, ids)));
      yield* reader.events(hosts);
    } finally {
      clearTimeout(late);
      signal.removeEventListener('abort', leave);
      for (const id of ids) this.#open.delete(id);
    }
  }

  linked(): void {}
  unlinked(): void {}

  report(host: HostName, report: Report): void {
    if (report.report !== 'command') return;
    commit(this.#parts.database, ['endCommand', report.command, report]);
    const { exitCode, signal, fault } = report;
    const event = { is: 'ended', host, exitCode, signal, fault: fault ?? null } as const;
    // Output that arrived with it is told once it is stored, and belongs before the end.
    queueMicrotask(() => this.#open.get(report.command)?.push(event));
  }

  output(host: HostName, { of, stream, bytes }: OutputChunk): void {
    const event = { is: 'output', host, stream, bytes: Buffer.from(bytes).toString('base64') } as const;
    this.#open.get(of)?.push(event);
  }

  async #start(
    host: HostName,
    { argv, tty, timeoutMs }: Omit<Input<'command.run'>, 'where'>,
    noted: { readonly operator: string; readonly argv: readonly string[] },
    reader: Reader,
    ids: string[],
  ): Promise<void> {
    const { database, hub } = this.#parts;
    const id = randomUUID();
    ids.push(id);
    this.#open.set(id, reader);
    await commitTogether(database, ['addCommand', { id, host, ...noted }]);
    if (hub.send(host, { type: 'command', command: id, argv, tty, timeoutMs })) reader.push({ is: 'started', host });
    else {
      await commitTogether(database, ['endCommand', id, { exitCode: null, signal: null }]);
      reader.push({ is: 'unreachable', host, reason: 'it is not linked' });
    }
  }
}

/** What one caller has not read yet. */
class Reader {
  readonly #waiting: CommandEvent[] = [];
  #wake: () => void = () => {};
  #closed = false;
  #late = false;

  push(event: CommandEvent): void {
    if (this.#waiting.length < MAX_WAITING || event.is !== 'output') this.#waiting.push(event);
    this.#wake();
  }

  giveUp(): void {
    this.#late = true;
    this.#wake();
  }

  close(): void {
    this.#closed = true;
    this.#wake();
  }

  /** Until every host has ended, or the time is over. */
  async *events(hosts: readonly HostName[]): AsyncIterable<CommandEvent> {
    const open = new Set(hosts);
    while (open.size > 0 && !this.#closed) {
      const event = this.#waiting.shift();
      if (event === undefined) {
        if (this.#late) break;
        await new Promise<void>((resolve) => {
          this.#wake = resolve;
        });
        continue;
      }
      if (event.is === 'ended' || event.is === 'unreachable') open.delete(event.host);
      yield event;
    }
    for (const host of this.#closed ? [] : open) {
      yield { is: 'unreachable', host, reason: 'its link was lost and did not come back in time' };
    }
  }
}
