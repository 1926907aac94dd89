import { createReadStream } from 'node:fs';
import type { Manifest } from '@rolecall/controller/offline';
import {
  aptProvidersCommand,
  aptResolveCommand,
  aptShowCommand,
  INSTALLED_SOURCES_COMMAND,
  installedSiblings,
  type PackageUri,
  providersIn,
  repositoryIndex,
  stanzasOf,
  urisOf,
  virtualDependencies,
  writeArchive,
} from '@rolecall/controller/offline';
import type { Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Client } from '../client/client.ts';
import type { Sources } from './sources.ts';

const TIMEOUT_MS = 300_000;
/** Maximum number of providers of virtual packages to include. Far more than server packages need in practice. */
const MAX_PROVIDERS = 64;
/** A command on a host takes at most 256 arguments. */
const MAX_NAMES = 200;

/** Called for an optional package that is left out. */
export type OnSkipped = (name: string, reason: string) => void;

/**
 * Builds an archive with an apt repository of the given packages and all their dependencies, as resolved by apt on the
 * host `like`. Resolution assumes that nothing is installed, so the repository works for any host of the same release.
 */
export async function gatherPackages(
  client: Client,
  sources: Sources,
  packageSpecs: readonly string[],
  { like, out }: { readonly like?: string; readonly out: string },
  onSkipped: OnSkipped,
): Promise<NonNullable<Manifest['packages']>> {
  if (like === undefined) {
    throw new ControllerError(
      'usage',
      '--packages requires --like with a connected host on which apt can resolve the dependencies',
    );
  }
  const uris = await urisFor(client, like, packageSpecs, onSkipped);
  const index = repositoryIndex(uris, await stanzasFor(client, like, uris));
  const files = new Map<string, { readonly path: string; readonly size: number }>();
  for (const { file, url, sha256 } of index.files) files.set(file, await sources.fetch(new URL(url), sha256, file));
  const path = `${out}.packages`;
  const written = await writeArchive(
    path,
    () => {},
    async (archive) => {
      await archive.add('Packages', index.text.length, [index.text]);
      for (const [file, { path: from, size }] of files) await archive.add(file, size, createReadStream(from));
    },
  );
  sources.addOwn(written.sha256 as Sha256, path);
  return { sha256: written.sha256 as Sha256, size: written.size, count: files.size, like };
}

/**
 * Resolves the packages to download. Also includes the other providers of virtual dependencies, because apt may choose
 * differently on other hosts, and the installed packages that apt would upgrade along with them.
 */
async function urisFor(
  client: Client,
  like: string,
  packageSpecs: readonly string[],
  onSkipped: OnSkipped,
): Promise<readonly PackageUri[]> {
  const found = new Map<string, PackageUri>();
  const add = async (names: readonly string[]): Promise<void> => {
    for (const uri of urisOf(await runOnHost(client, like, aptResolveCommand(names)))) found.set(uri.file, uri);
  };
  const skipped = new Set<string>();
  const addAvailable = async (names: readonly string[]): Promise<void> => {
    try {
      await add(names);
    } catch (error) {
      if (!(error instanceof ControllerError && error.code === 'not_resolved')) throw error;
      for (const name of names) {
        if (names.length > 1) await addAvailable([name]);
        else skipped.add(name);
      }
    }
  };
  const stanzas = () => stanzasFor(client, like, [...found.values()]);
  const installed = await runOnHost(client, like, INSTALLED_SOURCES_COMMAND);
  // The dependencies of a sibling can have siblings too.
  const addSiblings = async (): Promise<void> => {
    for (let count = 0; count < found.size;) {
      count = found.size;
      const siblings = installedSiblings(await stanzas(), installed).filter((name) => !skipped.has(name));
      for (const chunk of chunksOf(siblings)) await addAvailable(chunk);
    }
  };
  await add(packageSpecs);
  await addSiblings();
  const providers = providersIn(
    await runInChunks(client, like, aptProvidersCommand, virtualDependencies(await stanzas())),
  );
  for (const provider of providers.slice(0, MAX_PROVIDERS)) await addAvailable([provider]);
  for (const name of providers.slice(MAX_PROVIDERS))
    onSkipped(name, `more than ${MAX_PROVIDERS} providers of virtual packages`);
  await addSiblings();
  for (const name of skipped) onSkipped(name, `apt cannot download it on ${like}`);
  return [...found.values()];
}

async function stanzasFor(
  client: Client,
  like: string,
  uris: readonly PackageUri[],
): Promise<ReturnType<typeof stanzasOf>> {
  const specs = uris.map(({ spec }) => spec);
  return stanzasOf(await runInChunks(client, like, aptShowCommand, specs));
}

const chunksOf = (names: readonly string[]): readonly (readonly string[])[] => [
  ...Map.groupBy(names, (_, i) => Math.floor(i / MAX_NAMES)).values(),
];

async function runInChunks(
  client: Client,
  host: string,
  command: (names: readonly string[]) => readonly string[],
  names: readonly string[],
): Promise<string> {
  let output = '';
  for (const chunk of chunksOf(names)) output += await runOnHost(client, host, command(chunk));
  return output;
}

/** Runs a program on a host and returns its standard output. Throws unless it exits with 0. */
async function runOnHost(client: Client, host: string, argv: readonly string[]): Promise<string> {
  const output: Record<'stdout' | 'stderr', Buffer[]> = { stdout: [], stderr: [] };
  const call = { where: `host = ${host}`, argv: [...argv], tty: false, timeoutMs: TIMEOUT_MS };
  let code: number | null | undefined;
  for await (const event of client.stream('command.run', call)) {
    if (event.is === 'output' && event.stream !== 'terminal')
      output[event.stream].push(Buffer.from(event.bytes, 'base64'));
    if (event.is === 'ended' && event.fault !== null)
      throw new ControllerError(event.fault.code, `${host}: ${event.fault.message}`, { hint: event.fault.hint });
    if (event.is === 'ended') code = event.exitCode;
    if (event.is === 'unreachable') throw new ControllerError('unreachable', `${host} is offline: ${event.reason}`);
  }
  if (code === 0) return Buffer.concat(output.stdout).toString('utf8');
  const reason = code === undefined ? `unknown host ${host}` : Buffer.concat(output.stderr).toString('utf8').trim();
  throw new ControllerError('not_resolved', `cannot resolve package dependencies on ${host}: ${reason}`, {
    hint: 'try running `apt-get update` on that host',
  });
}
