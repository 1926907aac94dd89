import { diagnostic } from '@rolecall/protocol/diagnostic';
import { act } from '../../act.ts';
import { ask } from '../../ask.ts';
import type { Host } from '../../context.ts';
import { withLocationCheck } from '../../data/scripts.ts';
import { refuse } from '../../error.ts';
import type { Recipe } from '../../recipe.ts';
import { alongside, type Step, step } from '../../step.ts';
import { declarationOf } from '../declaration.ts';
import { homeOf, IMPORTED } from '../program-settings.ts';
import { LONGEST_MS } from '../resources.ts';
import type { BackupSource } from '../source.ts';
import { archiveOf, sealOf } from './backup.ts';
import { givenParts, withTools } from './from-repository.ts';
import { type Action, type Operation, runTool, testPath } from './tools.ts';

/** A host, and the backed-up member whose data it gets. */
interface Pair {
  readonly host: Host;
  readonly member: string;
  readonly number: number;
}

const CHECK_LOCATIONS = 'for directory; do check_location "$directory" || exit; done';
const FIND_CONTENT =
  'for path; do [ ! -e "$path" ] || find "$path/" -mindepth 1 ! -name lost+found -print -quit || exit; done';

const sourceOn = (operation: Operation, host: Host): BackupSource =>
  declarationOf(operation.definition, { ...operation, host }).source;

/** Hosts get the data of their own name. The others are paired in the order of their names. */
function pairUp(operation: Operation, original: readonly string[]): readonly Pair[] {
  const { members, use, recipe } = operation;
  const { from, load } = sourceOn(operation, members[0] as Host);
  // A service that is loaded through one member replicates the data itself.
  if (from === 'one' && original.length === 1)
    return (load ? members.slice(0, 1) : members).map((host, index) => ({
      host,
      member: original.join(),
      number: index + 1,
    }));
  if (recipe === 'restore' ? members.length !== original.length : members.length > original.length)
    refuse(
      `the backup of ${use} is from ${original.length} hosts (${original.join(', ')}), so it does not fit on ${members.length}`,
    );
  const unclaimed = original.filter((member) => !members.some(({ name }) => name === member));
  return members.map((host, index) => ({
    host,
    member: original.includes(host.name) ? host.name : (unclaimed.shift() as string),
    number: index + 1,
  }));
}

function requirementsOf(operation: Operation, { host, number }: Pair): readonly Step[] {
  const { source, data } = declarationOf(operation.definition, { ...operation, host });
  const paths = [source, ...data].flatMap((set): readonly string[] => (Array.isArray(set.paths) ? set.paths : []));
  if (paths.length === 0 && operation.recipe === 'drill')
    refuse(
      `a drill cannot tell whether \`load\` would overwrite data on ${host.name}: list the directories in the role's \`data\``,
    );
  const require = (name: string, title: string, script: string): Step =>
    step.require(`${name}-${number}`, title, {
      on: host,
      ask: ask.command(['sh', '-c', script, name, ...paths], {
        reads: 'everything',
        until: ({ exitCode, stdout, stderr }) =>
          (exitCode === 0 && stdout === '') || stderr.trim() || `found ${stdout.trim()}`,
      }),
    });
  return [
    require('mounted', `the data directories of ${host.name} are on their volumes`, withLocationCheck(CHECK_LOCATIONS)),
    ...(operation.recipe === 'drill' ? [require('empty', `${host.name} has no data`, FIND_CONTENT)] : []),
  ];
}

/** Every member finishes a step before any begins the next, so that none replicates its old data to a restored one. */
function restoringSteps(operation: Operation, id: string, pairs: readonly Pair[]): readonly Step[] {
  const { members, use, recipe, ticket } = operation;
  const onAll = (name: string, title: string, [task, ...args]: readonly [Action, ...string[]], options = {}) =>
    pairs.map(({ host, member, number }) => {
      const work = { on: host, run: [runTool(operation, task, id, member, ...args)], ...(number === 1 && options) };
      const next = step.run(
        `${name}-${number}`,
        `${title}${member === host.name ? '' : `, in place of ${member}`}`,
        work,
      );
      return number === 1 ? next : alongside(next);
    });
  const border = (fate: string) =>
    recipe === 'restore' ? { noReturn: `${use} goes back to the backup, and its present data is ${fate}` } : {};
  const compare = onAll('compare', 'compare the data with the backup', ['compare']);
  if (sourceOn(operation, members[0] as Host).load)
    return [
      ...onAll('read', 'check that the dump is whole', ['pipe', '', 'wc', '-c']),
      step.apply(`set up ${use}`, members, border('overwritten')),
      ...onAll('load', 'load the dump', ['load']),
      ...compare,
    ];
  const replace = (phase: string, condition: string, options = {}): readonly Step[] => [
    ...onAll(`stop-${phase}`, `stop ${use}${condition}`, ['stop', ticket, phase], options),
    ...onAll(`put-back-${phase}`, `put the data back${condition}`, ['put-back', ticket, phase]),
  ];
  const early = [
    ...onAll('prepare', 'download the backup if the host has the role', ['prepare', ticket, 'early']),
    ...replace('early', ' if the host has the role', border('moved aside')),
  ];
  return [
    ...(recipe === 'restore' ? early : []),
    step.apply(`set up ${use}`, members),
    ...replace(recipe, recipe === 'restore' ? ' if the host is new' : ''),
    ...onAll('start', `start ${use}`, ['start', ticket, recipe]),
    ...compare,
  ];
}

/** Restores or drills a role from what its `backup` declares. `fetch` returns the steps that get a member's backup. */
export function derivedRestore(
  operation: Operation,
  { id, members: original }: { readonly id: string; readonly members: readonly string[] },
  fetch: (pair: Pair) => readonly Step[] = () => [],
): Recipe {
  const { members, use, recipe } = operation;
  const pairs = pairUp(operation, original);
  const skipped = original.filter((name) => !pairs.some(({ member }) => member === name));
  const { source, data } = declarationOf(operation.definition, { ...operation, host: members[0] as Host });
  const isUnattended = recipe === 'restore' && source.load === undefined && data.length === 0;
  return {
    steps: [
      ...pairs.flatMap((pair) => requirementsOf(operation, pair)),
      ...pairs.flatMap(fetch),
      ...restoringSteps(operation, id, pairs),
    ],
    notes: [
      ...(skipped.length > 0
        ? [
            diagnostic(
              'restore_incomplete',
              `for lack of hosts, this does not restore ${skipped.join(', ').slice(0, 400)}`,
            ),
          ]
        : []),
      ...(isUnattended
        ? [diagnostic('restore_needs_restart', `${use} declares no \`data\`, so no service is stopped`)]
        : []),
    ],
  };
}

/** Restores what `backUpToController` has stored. */
export function restoreFromController(whole: Operation): Recipe {
  const operation = { ...whole, backups: undefined };
  const { use, given } = operation;
  const parts = givenParts(operation);
  const archives = parts
    .map((part) => /\.([a-z0-9-]+)\.tar=([0-9a-f]{64})$/.exec(part))
    .filter((match) => match !== null);
  const checksums = new Map(archives.map(([, member = '', sha256 = '']) => [member, sha256]));
  // Only the seal has an archive and a manifest of every member as its parts.
  if (
    given.from === undefined ||
    checksums.size === 0 ||
    parts.length !== 2 * checksums.size ||
    parts.some((part) => part.startsWith(`${sealOf(use)}=`))
  )
    refuse(`select a backup with --from, such as ${sealOf(use)}. To list them, run: controller backups ${use}`);
  const fetch = ({ host, member, number }: Pair): readonly Step[] => {
    const sha256 = checksums.get(member) ?? '';
    const stamp = `${homeOf(use)}/transfer/${sha256}`;
    const download = act.fetch(sha256, archiveOf(use), { deadline: LONGEST_MS });
    return [
      step.run(`fetch-${number}`, `download the backup of ${member} to ${host.name}`, {
        on: host,
        run: [download, runTool(operation, 'import', archiveOf(use)), act.command(['touch', stamp])],
        done: testPath('-e', stamp),
        fetches: [sha256],
      }),
    ];
  };
  return withTools(
    operation,
    derivedRestore(operation, { id: IMPORTED, members: [...checksums.keys()].sort() }, fetch),
  );
}
