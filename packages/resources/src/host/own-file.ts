import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { ResourceError } from '../contract/error.ts';
import type { Footprint } from '../contract/footprint.ts';
import type { Host } from '../contract/host.ts';
import type { Observed, Provider } from '../contract/provider.ts';
import { filePriors } from './path-prior.ts';
import { modeText } from './paths.ts';
import { readEach, reasonOf } from './read-each.ts';
import { insteadOf, lookAtFile, putFile } from './regular-file.ts';

/** State of a root-owned file that is managed entirely by one resource. */
export interface OwnFileState {
  readonly content: string;
  readonly owner: string;
  readonly group: string;
  readonly mode: string;
  /** Reasons why the file doesn't have its effect. Never compared. */
  readonly problems?: readonly DiagnosticText[];
}

/** Options for a resource kind that manages one such file. */
export interface OwnFile<Params> {
  readonly path: (params: Params) => string;
  readonly content: (params: Params) => string;
  readonly mode: number;
  /** Command that validates the new content before it is installed. `{}` is replaced by the path of the new content. */
  readonly validate?: readonly string[];
  readonly needs?: Footprint['needs'];
  /** Returns the reasons why the file, once in place, doesn't have its effect. Every plan shows them. */
  readonly problems?: (host: Host, params: Params) => Promise<readonly DiagnosticText[]>;
  /** Throws a `ResourceError` if this host cannot support the resource. */
  readonly refuse?: (host: Host, params: Params) => Promise<void>;
}

const ROOT = { owner: 'root', group: 'root' } as const;

async function read<Params>(host: Host, kind: OwnFile<Params>, params: Params): Promise<Observed<OwnFileState>> {
  const found = await lookAtFile(host, kind.path(params));
  if (found.is !== 'file') return found;
  const { owner, group, mode } = found.entry;
  const content = new TextDecoder().decode(found.bytes);
  const problems = await kind
    .problems?.(host, params)
    .catch((error: unknown) => [
      diagnostic('check_skipped', `could not check whether it takes effect: ${reasonOf(error)}`),
    ]);
  const state = { content, owner, group, mode: modeText(mode) };
  return { is: 'present', state: problems?.length ? { ...state, problems } : state };
}

/** Removes the file. Throws, without removing anything, if the path is no longer a regular file. */
async function remove(host: Host, path: string): Promise<void> {
  const entry = await host.stat(path);
  if (entry === undefined) return;
  if (entry.type !== 'file') throw new ResourceError('not_a_file', insteadOf('a regular file', path, entry));
  await host.removeEntry(path);
}

/** Creates the provider for a kind that manages a single root-owned file. */
export const ownFile = <Params>(kind: OwnFile<Params>): Provider<Params, OwnFileState> => ({
  simulates: true,
  textProperties: ['content'],
  want: (params) => ({ content: kind.content(params), ...ROOT, mode: modeText(kind.mode) }),
  read: (host, wanted) => readEach(wanted, (params) => read(host, kind, params)),
  warnings: (_params, state) => state?.problems ?? [],
  // A file that doesn't exist yet has no state to carry its problems. The plan checks `needs` separately.
  async affects(host, { params, state, going, back }) {
    const isNew = state === undefined && !going && back === undefined;
    const isInstalled = kind.needs === undefined || (await host.stat(kind.needs.path)) !== undefined;
    return isNew && isInstalled ? ((await kind.problems?.(host, params)) ?? []) : [];
  },
  footprint: () => ({ needs: kind.needs }),
  async write(host, changes) {
    for (const { params } of changes) {
      await kind.refuse?.(host, params);
      const content = new TextEncoder().encode(kind.content(params));
      await putFile(host, kind.path(params), { content, ...ROOT, mode: kind.mode, validate: kind.validate });
    }
  },
  remove: (host, params) => remove(host, kind.path(params)),
  ...filePriors<Params>((params) => [kind.path(params)]),
});

/** Returns a check that throws if the program needed to validate the file is not installed. */
export const requireValidator =
  (program: string, packageName: string) =>
  async (host: Host): Promise<void> => {
    if ((await host.stat(program)) !== undefined) return;
    throw new ResourceError('no_program', `${program} is not installed, so the file cannot be validated.`, {
      hint: `Declare pkg('${packageName}') before it.`,
    });
  };
