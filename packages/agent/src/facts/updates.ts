import { type Stats, statSync } from 'node:fs';
import type { Details } from '@rolecall/protocol';
import { fitting, ROOM, said } from './group.ts';
import { allInstalled } from './packages.ts';
import { at, type DetailSource, listIfAny } from './source.ts';

const LISTS = '/var/lib/apt/lists';
/** What apt touches each time it has fetched lists, also where none of them had changed. */
const FETCHED = [LISTS, `${LISTS}/partial`, '/var/lib/apt/periodic/update-success-stamp'];

/** apt takes up to some seconds of a processor. While its lists stay, it is asked again after so long at the earliest. */
const ASKED_EVERY_MS = 45 * 60_000;
const ASKED_FOR_MS = 60_000;

export const NO_LISTS = 'apt has no lists of packages here: apt-get update fetches them';

interface Update {
  readonly name: string;
  readonly architecture: string;
  readonly installed: string;
  readonly candidate: string;
  readonly security: boolean;
}

let kept:
  | { readonly of: string; readonly status: string; readonly at: number; readonly updates: readonly Update[] }
  | undefined;

/** What apt would bring up to date by the lists that it has: nothing is fetched, nothing is locked. */
export async function readUpdates(source: DetailSource): Promise<NonNullable<Details['updates']>> {
  if (!listIfAny(source, LISTS).some((name) => name.includes('_Packages'))) return { unknown: NO_LISTS };
  const lists = Math.max(...FETCHED.map((path) => statIfAny(at(source, path))?.mtimeMs ?? 0));
  const of = `${source.root} ${lists}`;
  const status = `${statIfAny(at(source, '/var/lib/dpkg/status'))?.mtimeMs}`;
  const isFresh = kept?.of === of && (kept.status === status || performance.now() - kept.at < ASKED_EVERY_MS);
  if (!isFresh) kept = { of, status, at: performance.now(), updates: await askApt(source) };
  const versions = allInstalled(source);
  // dpkg may have brought some up to date since.
  const pending = (kept?.updates ?? [])
    .map(({ architecture, name, ...update }) => ({
      name: Object.hasOwn(versions, `${name}:${architecture}`) ? `${name}:${architecture}` : name,
      ...update,
    }))
    .filter(({ name, installed }) => versions[name] === installed);
  return {
    lists: new Date(lists).toISOString().slice(0, 10),
    count: pending.length,
    security: pending.filter((update) => update.security).length,
    packages: fitting(pending, ROOM.updates),
  };
}

async function askApt({ ask }: DetailSource): Promise<readonly Update[]> {
  const answer = await ask(['apt', 'list', '--upgradable', '--all-versions'], ASKED_FOR_MS);
  if (answer.is !== 'value') throw new Error(`apt cannot be asked for updates: ${answer.reason}`);
  const { exitCode, stdout, stderr, cut } = answer.value as Readonly<Record<string, unknown>>;
  if (exitCode !== 0) throw new Error(`apt cannot tell updates: ${String(stderr).trim().split('\n').at(-1)}`);
  if (cut === true) throw new Error('apt tells of more updates than can be read');
  return updatesIn(String(stdout));
}

/**
 * One paragraph a package, its versions from the newest to the oldest, each as `NAME/ARCHIVE,ARCHIVE VERSION ARCHITECTURE [...]`. An update counts for
 * security if any version above the installed one came for that.
 */
function updatesIn(text: string): readonly Update[] {
  return text.split('\n\n').flatMap((paragraph) => {
    const lines = paragraph.split('\n').map((line) => LINE.exec(line)?.groups ?? {});
    const from = lines.findIndex((line) => line.from !== undefined);
    const { name, version, architecture = '', from: installed } = lines[from] ?? {};
    if (name === undefined || version === undefined || installed === undefined) return [];
    const to = lines.findIndex((line) => /(^|,)now$/.test(line.archives ?? ''));
    const newer = lines.slice(from, to === -1 ? undefined : to);
    const security = newer.some(({ archives = '' }) =>
      archives.split(',').some((archive) => /(^|-)security$/i.test(archive)),
    );
    return [{ name: said(name), architecture, installed: said(installed), candidate: said(version), security }];
  });
}

const LINE =
  /^(?<name>[^/\s]+)\/(?<archives>\S*) (?<version>\S+) (?<architecture>\S+)(?: \[upgradable from: (?<from>[^\]\s]+)\])?/;

function statIfAny(path: string): Stats | undefined {
  try {
    return statSync(path);
  } catch {
    return undefined;
  }
}
