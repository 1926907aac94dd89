import {
  act,
  ask,
  type BackupSource,
  type Declared,
  diagnostic,
  type Host,
  type Members,
  type Recipe,
  RoleError,
  type Step,
  step,
} from '@rolecall/roles';
import { PART_BYTES } from './parts.ts';
import { ADMIN, BACKUP, HELD_MANIFEST, OUTGOING } from './paths.ts';
import { backupTask } from './programs.ts';
import { type Context, healthy } from './recipes.ts';
import type { Decision } from './topology.ts';

/** Deadline for transferring a member's data through the controller. */
export const TRANSFER_DEADLINE = '7d';
/** Deadline for tasks that do little I/O, even with thousands of tables. */
export const QUICK_DEADLINE = '1h';
/** Returns the file names of a member's backup, one for each part. */
function partsOf(use: string, { name }: Host, { parts = {} }: Decision): readonly string[] {
  const count = parts[name] ?? 1;
  return count === 1
    ? [`${use}.${name}.tar`]
    : Array.from({ length: count }, (_, index) => `${use}.${name}.${index + 1}-of-${count}.tar`);
}
const manifestOf = (use: string, { name }: Host): string => `${use}.${name}.manifest`;
export const sealOf = (use: string): string => `${use}.backup`;

export function firstOf(members: readonly Host[], use: string): Host {
  const [first] = members;
  if (first !== undefined) return first;
  throw new RoleError('bad_params', `${use} is not assigned to any host`);
}

/** For a repository, restic reads each member's snapshot in place. */
export function backupSource({ host, peers }: { readonly host: Host; readonly peers: readonly Host[] }): BackupSource {
  const others = peers.filter(({ name }) => name !== host.name).map(({ address }) => address);
  return {
    paths: { printedBy: [ADMIN, 'take-snapshot', ...others] },
    after: [ADMIN, 'clear-snapshot'],
    hardLinks: true,
    writesManifest: true,
  };
}

/** One member's work in a step. */
interface Work {
  readonly run: readonly Declared<'command'>[];
  readonly keeps?: string;
}

const runTask = (...args: readonly string[]): Work => ({
  run: [act.command(backupTask(...args), { deadline: QUICK_DEADLINE })],
});

/** Runs a task that creates a file, and uploads that file to the controller. */
const upload = (as: string, task: string, ...args: readonly string[]): Work => ({
  run: [
    act.command(backupTask(task, OUTGOING, ...args), { deadline: TRANSFER_DEADLINE }),
    act.keep(OUTGOING, as, { deadline: TRANSFER_DEADLINE }),
    act.command(['rm', '-f', OUTGOING]),
  ],
  keeps: as,
});

/** Uploads a member's parts one at a time, so that it only needs disk space for one. */
const uploadSteps = (host: Host, number: number, parts: readonly string[]): readonly Step[] =>
  parts.length === 1
    ? parts.map((name) =>
        step.run(`keep-${number}`, `upload the snapshot of ${host.name} to the controller`, {
          on: host,
          ...upload(name, 'pack'),
        }),
      )
    : parts.map((name, index) => {
        const [part, all] = [`${index + 1}`, `${parts.length}`];
        const title = `upload part ${part} of ${all} from ${host.name} to the controller`;
        // The step name includes the total, so that a resumed backup with more parts does not reuse earlier ones.
        return step.run(`keep-${number}-${part}-of-${all}`, title, { on: host, ...upload(name, 'pack', part, all) });
      });

/** Requires a backup script that supports parts. An older one would put all data into every part. */
const requirePartsSupport = (members: readonly Host[], { parts = {} }: Decision): readonly Step[] =>
  members.flatMap((host, index) =>
    parts[host.name] === undefined
      ? []
      : step.require(`parts-${index + 1}`, `${host.name} supports multi-part backups`, {
          on: host,
          ask: ask.command(['grep', '-qF', 'pack FILE [N OF]', BACKUP], {
            until: ({ exitCode }) => exitCode === 0 || 'its scripts are from an older release: apply the site first',
          }),
        }),
  );

/** Returns a note about the space that the controller needs, shown before any upload. */
function spaceNotes({ parts = {} }: Decision): readonly string[] {
  const count = Object.values(parts).reduce((sum, partCount) => sum + partCount, 0);
  if (count === 0) return [];
  const size = `${Math.ceil((count * PART_BYTES) / 2 ** 30)} GiB`;
  return [`the controller needs up to ${size} more disk space and artifact quota (controller serve --artifact-quota)`];
}

/**
 * Snapshots all members at almost the same time, then uploads the snapshots one by one. The seal is uploaded last and
 * marks the backup as complete. The schema is locked throughout.
 */
export function backup({ members, use, decided }: Context & Members): Recipe {
  const first = firstOf(members, use);
  const perMember = (name: string, title: (name: string) => string, work: (host: Host) => Work): readonly Step[] =>
    members.map((host, index) => step.run(`${name}-${index + 1}`, title(host.name), { on: host, ...work(host) }));
  const described = decided.withoutManifests ? [] : members;
  const manifests = described.map((host) => manifestOf(use, host));
  const parts = [...members.flatMap((host) => partsOf(use, host, decided)), ...manifests].sort();
  return {
    notes: [
      ...spaceNotes(decided),
      ...(decided.withoutManifests
        ? [diagnostic('backup_scripts_outdated', 'backups record no counts until the site is applied again')]
        : []),
    ],
    steps: [
      healthy(members, decided),
      ...requirePartsSupport(members, decided),
      ...perMember(
        'hold',
        (name) => `take a snapshot on ${name}`,
        () => runTask('hold'),
      ),
      ...members.flatMap((host, index) => uploadSteps(host, index + 1, partsOf(use, host, decided))),
      ...described.map((host, index) =>
        step.run(`manifest-${index + 1}`, `upload the manifest of ${host.name}`, {
          on: host,
          run: [act.keep(HELD_MANIFEST, manifestOf(use, host))],
          keeps: manifestOf(use, host),
        }),
      ),
      step.run('seal', 'upload the schema and mark the backup as complete', {
        on: first,
        ...upload(sealOf(use), 'seal', ...parts),
      }),
      ...perMember(
        'let-go',
        (name) => `delete the snapshot on ${name}`,
        () => runTask('let-go'),
      ),
    ],
    locks: ['maintenance', 'schema'],
  };
}
