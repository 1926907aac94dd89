import type { Command, Completed, Host } from '@rolecall/resources';
import type { Accounts } from './accounts.ts';
import type { CommandId, Commands, HostFor } from './contract.ts';
import { Digests } from './digests.ts';
import { refusePlace } from './files/check-destination.ts';
import { inspectPaths } from './files/inspect-paths.ts';
import { makeLink, removeEntry, setAttributes } from './files/make.ts';
import { ensureDirectories } from './files/make-directories.ts';
import { findProtections } from './files/protection.ts';
import { listDirectory, readRegular, statEntry } from './files/read.ts';
import { writeAll } from './files/write-all.ts';
import { runReadOnly } from './guard/run-read-only.ts';
import { network } from './network.ts';
import { ParsedFiles } from './parsed-files.ts';
import type { PendingRestarts } from './pending-restarts.ts';
import { query } from './query.ts';
import { queryAs } from './query-as.ts';
import { queryUnits } from './units.ts';
import { type AgentArgv, unpack } from './unpack.ts';

export interface HostOptions {
  readonly accounts: Accounts;
  readonly commands: Commands;
  readonly restartLedger: PendingRestarts;
  /** Caches that persist between reads. */
  readonly digests?: Digests;
  readonly parsed?: ParsedFiles;
  /** The agent's own command line (runtime and bundle). The subcommand is appended. */
  readonly agent: AgentArgv;
}

/** Enough for validators such as `nginx -t` or `visudo -c`. */
const VALIDATE_TIMEOUT_MS = 60_000;

type Effects = Omit<Host, 'unpack' | 'owed' | 'settle'>;

/** Builds the file and process operations of a `Host` on top of `run`. */
export function effectsWith(accounts: Accounts, run: Host['run']): Effects {
  const validate = (argv: readonly string[]): Promise<Completed> => run({ argv, timeoutMs: VALIDATE_TIMEOUT_MS });
  return {
    stat: (path) => statEntry(path, accounts),
    list: listDirectory,
    readFile: (path, only) => readRegular(path, accounts, only),
    writeFile: (path, file) => writeAll([{ path, file }], accounts, validate),
    writeFiles: (files) => writeAll(files, accounts, validate),
    makeDirectory: (path, options) => ensureDirectories([{ path, ...options }], accounts),
    makeDirectories: (directories) => ensureDirectories(directories, accounts),
    makeLink,
    setAttributes: (path, options) => setAttributes(path, options, accounts),
    refusePlace: (path, options) => refusePlace(path, options, accounts),
    protections: async (paths) => findProtections(paths),
    removeEntry,
    query: (argv, as) => (as === undefined ? query(argv) : queryAs(accounts, argv, as)),
    run,
  };
}

/** Creates the real host. Its commands are named `WORK.N`, in start order. */
export const createHost =
  ({
    accounts,
    commands,
    restartLedger,
    agent,
    digests = new Digests(),
    parsed = new ParsedFiles(),
  }: HostOptions): HostFor =>
  ({ id, hide, onOutput }) => {
    const next = numbering(id, commands);
    const run = async (command: Command): Promise<Completed> => commands.run(await next(), command, hide, onOutput);
    return {
      ...effectsWith(accounts, run),
      lookAll: (paths, options) => inspectPaths(paths, options, { accounts, digests }),
      parsed: async (path, parse) => parsed.get(path, parse),
      guard: (guard) => runReadOnly(accounts, guard),
      units: queryUnits,
      network,
      unpack: (artifact) => unpack(artifact, agent, run),
      owed: (service) => restartLedger.list(service),
      settle: (service) => restartLedger.settle(service),
    } satisfies Host;
  };

/** Generates command ids. Numbering continues after a previous agent's commands, so that ids stay unique. */
function numbering(work: string, commands: Commands): () => Promise<CommandId> {
  let number: Promise<number> | undefined;
  return async () => {
    number = (number ?? lastNumber(work, commands)).then((last) => last + 1);
    return `${work}.${await number}`;
  };
}

async function lastNumber(work: string, commands: Commands): Promise<number> {
  const numbers = (await commands.startedFor(work)).map((id) => Number(id.slice(work.length + 1)));
  return Math.max(-1, ...numbers.filter(Number.isInteger));
}
