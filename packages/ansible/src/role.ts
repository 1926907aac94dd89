import type { DiagnosticText } from '@rolecall/protocol/diagnostic';
import { OS_FAMILIES } from '@rolecall/protocol/os-family';
import { type Answered, ask, defineRole, type NetworkedHost, RoleError } from '@rolecall/roles';
import { placeOf } from '@rolecall/roles/declare';
import { declareItem } from './declare-items.ts';
import { type Outputs, programsOf } from './direct/direct-play.ts';
import { ExactVariables } from './direct/exact-variables.ts';
import { rejectLocalPaths } from './direct/local-paths.ts';
import { EvaluationCache } from './evaluation-cache.ts';
import { HostTasks } from './host-task/host-tasks.ts';
import { sealedResultsPath, withHostTasks } from './host-task/items.ts';
import { ansibleTask } from './host-task/resource.ts';
import { addHostVariables, type HostContext, params, playHosts } from './host-variables.ts';
import { type Item, isNamed } from './items.ts';
import type { Engine } from './jinja/engine.ts';
import { JinjaError } from './jinja/error.ts';
import { HOST_VALUE } from './jinja/host-filters.ts';
import { ansibleEngine } from './jinja/index.ts';
import { templateOf } from './jinja/parse-cache.ts';
import { assertKnown } from './jinja/values.ts';
import { includedTemplate, lookups } from './lookups.ts';
import { ansibleModule } from './module-kind/resource.ts';
import { replayLookup } from './outside-lookups.ts';
import { Parts } from './parts.ts';
import { playOf } from './play.ts';
import type { PartContext } from './play-resources.ts';
import { diskOf, Project } from './project.ts';
import type { Result } from './registered.ts';
import type { Readings } from './role-assets.ts';
import {
  type AnsibleRole,
  assetsOf,
  definitionOf,
  definitions,
  type Filters,
  includedOf,
  withIncluded,
} from './role-definition.ts';
import { RoleScopes } from './role-scopes.ts';
import { TaskRunner } from './task-runner.ts';
import type { Play, PlayState } from './tasks.ts';
import { Variables } from './variables.ts';

/** Information about the host that a play runs for. */
interface HostInfo extends HostContext {
  readonly answers?: Readings['answers'];
  readonly outputs?: Outputs | undefined;
  readonly note?: Readings['note'];
  readonly warn?: Engine['warn'];
}

/** Runs the tasks of a role or play. */
type Start = (t: Play, state: PlayState) => void;

/** Rejects an undefined value as the built-in filters do, so that it never reaches the user's code. */
function withDefinedInput(filters: Filters): Filters {
  const checked = Object.entries(filters).map(([name, filter]): [string, Filters[string]] => [
    name,
    (value, positional, named) => {
      assertKnown(value);
      return filter(value, positional, named);
    },
  ]);
  return Object.fromEntries(checked);
}

function run(role: AnsibleRole, start: Start, info: HostInfo): Play {
  const { host, answers = {}, note } = info;
  const isLegacy = role.format === undefined;
  const project = role.project && new Project(diskOf(role.project), role.playbook_dir);
  const include = (included: object) => includedOf(definitionOf(included), project);
  const current = { role: assetsOf(role, project), include };
  const jinja = ansibleEngine(
    (name) => templateOf(current.role.file(includedTemplate(name, current.role.files('templates')))),
    lookups({
      variables: () => variables,
      role: () => current.role,
      isLegacy,
      isExact: role.direct !== undefined,
      outside: (call) => replayLookup(call, variables, role.direct !== undefined),
    }),
    role.filters && withDefinedInput(role.filters),
    isLegacy,
  );
  const engine = { ...jinja, warn: info.warn };
  const parts = new Parts(role);
  const variables: Variables = new Variables(engine, isLegacy);
  addHostVariables(variables, role, info, role.direct && new ExactVariables(role.direct, info.outputs));
  const runner: TaskRunner = new TaskRunner({
    variables,
    engine,
    readings: { names: withIncluded(role).flatMap(({ reads = [] }) => reads), answers, note },
    isLegacy,
    playName: role.name,
    parts,
    get isFirstHost() {
      return playHosts(info)[0] === host.name;
    },
    role: () => current.role,
    notify: (topic, ids) => scopes?.notify(topic, ids),
  });
  const hostTasks = new HostTasks(variables, runner, current);
  const skipResults = (names: readonly string[]): void => hostTasks.skip(names, placeOf(skipResults));
  const scopes = isLegacy ? undefined : new RoleScopes<Play>(variables, current, runner, skipResults);
  if (withIncluded(role).some((member) => member.hostTasks)) hostTasks.record(['ansible_date_time', HOST_VALUE]);
  const state = { variables, current, runner, hostTasks, parts, scopes, warn: info.warn };
  const t = playOf(state);
  start(t, state);
  return t;
}

/** Returns the command that is registered under `name`, or undefined if it depends on a result that isn't known yet. */
function programOf(role: AnsibleRole, start: Start, name: string, context: HostInfo): readonly string[] | undefined {
  let program: readonly string[] | undefined;
  const note: Readings['note'] = (read, argv) => {
    if (read === name) program ??= argv;
  };
  try {
    run(role, start, { ...context, note });
  } catch (error) {
    if (!(error instanceof Error) || !(error.cause instanceof JinjaError)) throw error;
  }
  return program;
}

type Answer = NonNullable<Result['answer']>;

const questionOf = (argv: readonly string[], readsAll = true) =>
  ask.command(argv, {
    ...(readsAll && { reads: 'everything' as const }),
    timeoutMs: 20_000,
    parse: ({ exitCode, stdout, stderr }): Answer => ({ rc: exitCode, stdout, stderr }),
  });

type Question = (context: HostInfo) => ReturnType<typeof questionOf> | null;

function questionsOf(role: AnsibleRole, start: Start, reads: readonly string[]): Record<string, Question> {
  const ofTasks = reads.map((name, i): [string, Question] => [
    `read${i}`,
    (context) => {
      if (context.params.delegates?.includes(context.host.name)) return null;
      const program = programOf(role, start, name, context);
      return program === undefined ? null : questionOf(program);
    },
  ]);
  const ofVariables = programsOf(role.direct).map(({ argv, hosts, readsAll = false }, i): [string, Question] => [
    `variable${i}`,
    ({ host }) => (hosts?.includes(host.name) === false ? null : questionOf(argv, readsAll)),
  ]);
  const ofResults: Question = ({ host, params: { part = 0 } }) =>
    role.steps?.parts[part]?.shares?.from === host.name
      ? questionOf(['cat', sealedResultsPath(role.name, part)])
      : null;
  return { ...Object.fromEntries([...ofTasks, ...ofVariables]), ...(role.steps && { sealed: ofResults }) };
}

/** The agent truncates output that is somewhat longer. */
const MAX_OUTPUT_LENGTH = 64 * 1024;

const outputsOf = (role: AnsibleRole, answerTo: (key: string) => Answered<Answer> | undefined): Outputs[string] =>
  Object.fromEntries(
    programsOf(role.direct)
      .flatMap(({ name }, i) => resultEntry(name, answerTo(`variable${i}`)))
      .filter(([, { rc, stdout }]) => rc === 0 && stdout.length <= MAX_OUTPUT_LENGTH)
      // `ip route get` ends with the ID of the temporary user, but a decision must be the same each time.
      .map(([name, { stdout }]) => [name, stdout.replace(/ uid \d+.*/s, '').trim()]),
  );

/** Returns the items to declare on a host. `itemsOf` evaluates the tasks for any of the play's hosts. */
type Complete = (itemsOf: (host: string) => readonly Item[], context: PartContext) => readonly Item[];

/** Ansible undoes nothing when a condition turns false or a loop gets shorter. */
const keptWhenSkipped = (item: Item): Item =>
  isNamed(item) ? item : { ...item, params: { ...item.params, remove: 'keep' } };

interface Evaluated extends HostContext {
  readonly peers: readonly NetworkedHost[];
  readonly decided: {
    readonly answers: Readonly<Record<string, Readings['answers']>>;
    readonly outputs?: Outputs;
    readonly sealed?: string;
  };
}

const RUN_ONCE_WARNING =
  '`run_once` tasks only run on the first host of the play, so they are skipped unless --limit includes that host';

/** Defines a Rolecall role that runs a converted role or play on each of its hosts. */
export function defineConverted(role: AnsibleRole, start: Start, complete: Complete) {
  const all = withIncluded(role);
  const allReads = all.flatMap((member) => member.reads ?? []);
  const reads = role.format === undefined ? allReads : [...new Set(allReads)];
  const kinds = [
    ...(all.some(({ modules }) => modules !== undefined) ? [ansibleModule] : []),
    ...(all.some(({ hostTasks }) => hostTasks) ? [ansibleTask] : []),
  ];
  const supported = OS_FAMILIES.filter((family) => all.every(({ families = ['debian'] }) => families.includes(family)));
  const cache = new EvaluationCache(role.steps?.parts.length ?? 1);
  const itemsFor = ({ host, peers, params: given, decided }: Evaluated, warn?: Engine['warn']) => {
    const fallbacks = Object.entries(given.readings).map(([name, stdout]) => [name, { rc: 0, stdout, stderr: '' }]);
    const itemsOf = (name: string): readonly Item[] => {
      const answers = { ...Object.fromEntries(fallbacks), ...decided.answers[name] };
      const member = name === host.name ? host : (peers.find((peer) => peer.name === name) ?? host);
      const info = { host: member, peers, params: given, answers, outputs: decided.outputs };
      return cache.get(info, warn, (own) => run(role, start, { ...info, warn: own }).finish());
    };
    return complete(itemsOf, { host, peers, params: given, sealed: decided.sealed });
  };
  return defineRole({
    name: role.name,
    needs: { families: Object.fromEntries(supported.map((family) => [family, 'tested'])) },
    params,
    ...(kinds.length === 0 ? {} : { kinds }),
    ...(all.some(({ runsOnce }) => runsOnce) && { limitWarning: RUN_ONCE_WARNING }),
    observe: questionsOf(role, start, reads),
    decide: ({ answers, peers, params: { part = 0 } }) => ({
      ...sealedIn(role.steps?.parts[part]?.shares?.from, answers.sealed),
      ...(role.direct && {
        outputs: Object.fromEntries(peers.map(({ name }) => [name, outputsOf(role, (key) => answers[key]?.[name])])),
      }),
      answers: Object.fromEntries(
        peers.map((peer) => [
          peer.name,
          Object.fromEntries(reads.flatMap((name, i) => resultEntry(name, answers[`read${i}`]?.[peer.name]))),
        ]),
      ),
    }),
    warnings(context) {
      const warnings = new Set<DiagnosticText>();
      itemsFor(context, (warning) => warnings.add(warning));
      return [...warnings];
    },
    resources(context) {
      const items = itemsFor(context);
      if (role.direct)
        rejectLocalPaths(
          items,
          all.map(({ name, role_name }) => role_name ?? name),
          role.direct.readsPaths,
        );
      return (role.format === undefined ? items : items.map(keptWhenSkipped)).map(declareItem);
    },
  });
}

/** Defines a Rolecall role from the tasks of a converted Ansible role. */
export function ansibleRole(role: AnsibleRole) {
  const at = placeOf(ansibleRole);
  const start: Start = (t, { runner, scopes }) => {
    if (scopes === undefined) {
      role.tasks(t, t.vars);
      return;
    }
    // Without a play, assume the settings that nearly all plays use.
    runner.withKeywords({ become: true }, () => {
      scopes.expose({ role: defined });
      scopes.loadHandlers({ role: defined });
      scopes.run({ role: defined }, true, ({ tasks }) => tasks(t, t.vars));
      t.flush_handlers();
    });
  };
  const results = { play: role.name, factsFrom: [], isRead: false };
  const defined: ReturnType<typeof defineConverted> = defineConverted(role, start, (itemsOf, { host }) =>
    withHostTasks(itemsOf(host.name), results, at),
  );
  definitions.set(defined, role);
  return defined;
}

const resultEntry = (name: string, answer: Answered<Answer> | undefined): readonly (readonly [string, Answer])[] =>
  answer?.is === 'value' ? [[name, answer.value]] : [];

function sealedIn(sender: string | undefined, answers: Readonly<Record<string, Answered<Answer>>> = {}) {
  if (sender === undefined) return {};
  const answer = answers[sender];
  if (answer?.is === 'value' && answer.value.rc === 0) return { sealed: answer.value.stdout };
  throw new RoleError('bad_params', `cannot fetch the results of a \`run_once\` task from ${sender}. Apply again`);
}
