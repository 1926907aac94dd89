import { mkdirSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import type { Dict } from '../jinja/values.ts';
import { checkParsing, checkSettings, checkVariableFiles, onlyHasPassingChecks } from './check-project.ts';
import { checkValues } from './check-values.ts';
import type { Usage } from './context.ts';
import { missingFilters, pluginPlaces, shadowedFilters, writeFilters } from './custom-filters.ts';
import { describePlay } from './direct/describe-play.ts';
import { convertInto, type ImportedRole, type ImportOptions } from './import-role.ts';
import { type AnsibleCall, type LoadedProject, loadProject } from './load-project.ts';
import type { LocalReads } from './local-reads.ts';
import { LookupRecorder } from './lookup-recorder.ts';
import { writeOrigins } from './origins.ts';
import { type PackedModule, packModules } from './own-modules.ts';
import { replacePasswordLookups } from './password-variables.ts';
import { sharedFacts, valuesOf, withPlan } from './plan-host-tasks.ts';
import { PlayParts } from './play-parts.ts';
import { type PlayContents, problemsOf, sharesHosts } from './play-problems.ts';
import { playTags } from './play-tags.ts';
import { usageFor } from './play-usage.ts';
import { withPlaybookSources } from './playbook-files.ts';
import { readsOfProject } from './project-reads.ts';
import { type ProjectRole, ProjectRoles } from './project-roles.ts';
import { playFolder, type ReadPlay, readPlay } from './read-play.ts';
import { type Finding, type Findings, findingsOf, writeReport } from './report.ts';
import type { RoleFolder } from './role-folder.ts';
import { overriddenDependencies, roleImportsIn } from './role-includes.ts';
import { uniqueName, variableOf } from './role-names.ts';
import type { RoleOptions } from './role-writer.ts';
import { rolloutOf, throttleOf } from './rollout.ts';
import { type FoundSecret, Secrets } from './secrets.ts';
import { type SelectedTasks, selectTasks } from './selected-tasks.ts';
import { defaultKeywords, isFatalByDefault, settingVariables } from './settings.ts';
import type { TaskNode } from './task-graph.ts';
import { jinjaFilesOf, specialVariablesIn } from './variable-checks.ts';
import { VarsModules } from './vars-modules.ts';
import { siteHostNames, writeInventory } from './write-inventory.ts';
import { loginUserWarning, playNameOf, verdictsOnPlay, writePlay } from './write-play.ts';
import { writeRole } from './write-role.ts';
import { directSiteName, type SiteInput, writeSite } from './write-site.ts';

export interface ProjectOptions extends AnsibleCall {
  /** The output directory for the site. */
  readonly into: string;
  readonly withModules: boolean;
}

export interface ImportedProject {
  /** The converted plays, followed by their roles. */
  readonly roles: readonly ImportedRole[];
  readonly findings: Findings;
  readonly secrets: readonly FoundSecret[];
  /** Maps the inventory names of the hosts that run tasks to their Rolecall names. */
  readonly hosts: ReadonlyMap<string, string>;
  readonly newPasswords: ReadonlyMap<string, string>;
  readonly plugins: ReturnType<typeof pluginPlaces>;
}

/**
 * Converts a playbook, with its inventory and roles, into a site.
 * @throws UnreadableFile
 */
export const importProject = (options: ProjectOptions): ImportedProject =>
  convertProject(loadProject(options), options);

/** Like `importProject`, for a project that Ansible has already loaded. */
export const convertProject = (project: LoadedProject, options: ProjectOptions): ImportedProject =>
  new ProjectImport(project, options).run();

class ProjectImport {
  readonly #project: LoadedProject;
  readonly #options: ProjectOptions;
  readonly #roles: ProjectRoles;
  readonly #readPlays: readonly ReadPlay[];
  readonly #tasks: SelectedTasks;
  readonly #parts: PlayParts;
  readonly #localReads: LocalReads;
  readonly #filters: ReadonlyMap<string, Finding>;
  readonly #hostVars: ReadonlyMap<string, Dict>;
  readonly #secrets: Secrets;
  readonly #packed: Record<string, PackedModule> = {};
  readonly #convertedRoles = new Map<ProjectRole, ImportedRole>();
  readonly #varsModules: VarsModules;
  readonly #usedHosts = new Set<string>();
  readonly #left: Finding[] = [];
  readonly #differences: Finding[] = [];
  readonly #plays: (PlayContents & SiteInput['plays'][number] & { readonly converted: ImportedRole })[] = [];

  constructor(project: LoadedProject, options: ProjectOptions) {
    this.#project = project;
    this.#options = options;
    this.#secrets = new Secrets(project.direct?.fingerprint);
    this.#varsModules = new VarsModules(options.folder, options.into, this.#secrets);
    this.#roles = new ProjectRoles(project);
    this.#readPlays = project.plays.map((play) => readPlay(play, options.folder));
    // Read all roles before writing anything, so that an unreadable file leaves the output directory empty.
    for (const play of this.#readPlays) this.#roles.of(play);
    const parsing = checkParsing(this.#readPlays, this.#roles, options, this.#secrets);
    this.#left.push(...parsing.left);
    this.#differences.push(...checkValues(project, this.#readPlays, this.#roles, options.folder));
    this.#differences.push(...checkVariableFiles(project, options.folder), ...parsing.differences);
    this.#differences.push(...replacePasswordLookups(project, this.#readPlays, this.#roles, this.#secrets));
    this.#tasks = selectTasks(project, this.#readPlays, this.#roles);
    this.#left.push(...shadowedFilters(this.#tasks, project, options.folder, this.#roles.all));
    this.#parts = new PlayParts(project, this.#roles, this.#tasks);
    const recorder = new LookupRecorder(this.#secrets.newPasswords, !!project.direct);
    this.#localReads = readsOfProject(project, this.#roles, this.#tasks, options, recorder);
    this.#differences.push(...this.#tasks.differences, ...this.#parts.findings, ...recorder.findings);
    const roleOf = ({ source }: TaskNode) =>
      this.#roles.all.find(({ folder }) => folder.folder === source.folder)?.name;
    this.#filters = missingFilters(this.#tasks, (node) => roleOf(node) ?? 'site');
    this.#hostVars = new Map(project.hosts.map(({ name, vars }) => [name, vars]));
  }

  run(): ImportedProject {
    const [project, { folder, into }] = [this.#project, this.#options];
    mkdirSync(into, { recursive: true });
    for (const play of this.#tasks.roots.keys()) this.#convertPlay(play);
    const settings = checkSettings(project, folder, this.#usedHosts);
    this.#left.unshift(...settings.left, ...this.#tasks.problems, ...this.#filters.values());
    this.#differences.push(...settings.differences);
    if (this.#filters.size > 0) writeFilters(into, this.#filters);
    if (this.#localReads.isUsed) this.#differences.push(...this.#localReads.copy.write());
    const names = siteHostNames(project);
    writeFileSync(join(into, 'inventory.ts'), writeInventory(project, this.#secrets, names));
    const secrets = this.#secrets.found;
    for (const { name } of secrets.filter(({ value }) => /\{[{%]/.test(value))) {
      this.#left.push({
        role: 'site',
        at: `secret ${name}`,
        what: 'it looks like Jinja, which is not evaluated in a secret',
      });
    }
    const site = { name: basename(resolve(folder)), groups: project.groups, names, usesSecrets: secrets.length > 0 };
    const left = this.#left.filter((finding) => ![...this.#filters.values()].includes(finding));
    const hosts = new Map([...names].filter(([name]) => this.#usedHosts.has(name)));
    const direct = project.direct && { name: directSiteName(project.direct.name), only: [...hosts.values()] };
    const tags = direct
      ? []
      : playTags(
          this.#plays.map(({ play }) => play),
          this.#roles,
        );
    writeFileSync(join(into, 'site.ts'), writeSite({ ...site, ...direct, left, tags, plays: this.#plays }));
    const roles = [...this.#plays.map(({ converted }) => converted), ...this.#convertedRoles.values()];
    const { warnings } = project;
    const findings = findingsOf(roles, { left: this.#left, differences: this.#differences, warnings });
    writeReport(into, roles, findings);
    if (direct) writeOrigins(into, folder, this.#plays, [...this.#convertedRoles.keys()]);
    const plugins = pluginPlaces(this.#tasks, folder, this.#plays, this.#roles.all);
    return { roles, findings, secrets, hosts, plugins, newPasswords: this.#secrets.newPasswords };
  }

  #convertPlay(play: ReadPlay): void {
    const { entry, loaded, at } = play;
    const pattern = [entry.hosts].flat().join(',');
    const parts = { project: this.#project, projectRoles: this.#roles, tasks: this.#tasks, playParts: this.#parts };
    const own = usageFor(play, { ...parts, localReads: this.#localReads });
    const usage = this.#options.withModules ? withPlan(own, this.#tasks.plan) : own;
    const omitted = verdictsOnPlay(play, usage).find(({ is }) => is === 'omitted');
    if (omitted !== undefined || loaded.hosts.length === 0) {
      const { at: where, why } = omitted ?? { at, why: `omitted, because no host matches ${pattern}` };
      this.#differences.push({ role: 'site', at: where, what: why, impact: omitted ? 'none' : 'play_has_no_hosts' });
      return;
    }
    const local = loaded.hosts.find((host) => !this.#hostVars.has(host));
    const root = this.#tasks.roots.get(play) as TaskNode;
    if (local !== undefined) {
      const what = `the play runs on ${local}, the machine that runs Ansible`;
      const isIdle = onlyHasPassingChecks(root, valuesOf(this.#project, play, this.#roles, local));
      const finding: Finding = {
        role: 'site',
        at,
        what: isIdle ? `omitted, because ${what}, and its checks of variables pass` : what,
        impact: isIdle ? 'none' : undefined,
      };
      (isIdle ? this.#differences : this.#left).push(finding);
      return;
    }
    const { direct } = this.#project;
    const isTaken = (name: string) =>
      [...this.#plays, ...this.#roles.all].some((other) => variableOf(other.name) === variableOf(name));
    const name = uniqueName(direct ? `${direct.name}-${playNameOf(play)}` : playNameOf(play), isTaken);
    const folder = playFolder(play, this.#options.folder, join(this.#options.into, 'plays', name));
    const roles = this.#roles.of(play);
    const playbook = { ...this.#tasks, project: this.#project, roles: this.#roles };
    const exact = direct && describePlay(play, this.#readPlays, playbook, this.#localReads.copy.loaded);
    const contents = { play, direct: exact?.direct, folders: [folder, ...roles.map((role) => role.folder)] };
    const convertedRoles = roles.map((role) => this.#convertRole(role, play, usage));
    const converted = this.#writePlay(name, contents, folder, convertedRoles, usage);
    const rollout = (direct ? throttleOf : rolloutOf)(root, loaded.hosts.length, isFatalByDefault(this.#project));
    // They would count towards the batches of a rollout.
    const others = (rollout?.batch === undefined && exact?.others) || [];
    const delegates = this.#tasks.delegations.of(root).flatMap(({ hosts }) => hosts);
    for (const host of [...loaded.hosts, ...delegates, ...others]) this.#usedHosts.add(host);
    const steps = this.#parts.stepsOf(play);
    this.#plays.push({ ...contents, name, at, pattern, rollout, others, steps, hosts: loaded.hosts, converted });
  }

  #writePlay(
    name: string,
    contents: PlayContents,
    folder: RoleFolder,
    roles: readonly ImportedRole[],
    usage: Usage,
  ): ImportedRole {
    const { play } = contents;
    const { loginUser } = this.#project;
    const defaults = { ...(loginUser && { remote_user: loginUser }), ...defaultKeywords(this.#project) };
    const hosts = play.loaded.hosts.map((host) => ({
      ...this.#hostVars.get(host),
      ...play.loaded.vars,
      ...this.#project.extra,
    }));
    const warning = loginUserWarning(play, defaults, hosts, this.#project.direct?.logsIn);
    if (warning !== undefined) this.#differences.push({ role: name, ...warning });
    const [root, names] = [this.#tasks.roots.get(play) as TaskNode, siteHostNames(this.#project)];
    const entryVars = roleImportsIn(root).map(({ name: role, vars }) => this.#entryVars(role, vars, play));
    const mismatch = this.#tasks.mismatches.get(play);
    const input = {
      delegations: this.#tasks.delegations
        .of(root)
        .map(({ id, hosts }) => ({ id, hosts: hosts.map((host) => names.get(host) ?? host) })),
      steps: this.#parts.stepsOf(play),
      projectDirectory: this.#localReads.directoryOf(root),
      hasFilters: this.#filters.size > 0,
      name,
      ...contents,
      folder,
      defaults,
      ...(usage.plan && sharedFacts(play, this.#plays, this.#tasks, names)),
      vars: this.#secrets.inPlay({ ...play.loaded.vars, ...this.#localReads.lookups.variablesOf(root) }),
      sharedVars: this.#isVersion14 ? Object.assign({}, ...entryVars) : {},
      prefixCommands: this.#project.direct !== undefined || this.#plays.some((other) => sharesHosts(play, other.play)),
      varsModule: (path: string) => this.#varsModules.use(path, play.loaded),
    };
    const write = (options: RoleOptions) => {
      const converted = [writePlay({ ...input, problems: [] }, options), ...roles];
      const problems = problemsOf(contents, this.#plays, converted, this.#project, usage.plan !== undefined);
      const reasons = [...overriddenDependencies(root), ...(mismatch ? [mismatch] : [])];
      return writePlay({ ...input, problems: [...problems, ...reasons.map((why) => ({ at: play.at, why }))] }, options);
    };
    const converted = convertInto(folder, join(folder.folder, 'play.ts'), this.#importOptions(play, usage), write);
    const playbook = this.#plays.some((other) => other.play.path === play.path) ? [] : [play.path];
    const special = [
      ...specialVariablesIn(this.#options.folder, [...playbook, ...play.tasks.keys()]),
      ...specialVariablesIn(folder.folder, jinjaFilesOf(folder)),
    ];
    return { ...converted, differences: [...converted.differences, ...special] };
  }

  get #isVersion14(): boolean {
    return this.#project.version.startsWith('2.14.');
  }

  /** In ansible-core 2.14, a role's own vars/main.yml overrides the `vars` of its entry. */
  #entryVars(name: string, vars: Dict, play: ReadPlay, from?: ProjectRole): Dict {
    const own = (this.#isVersion14 && this.#roles.find(name, play, from)?.folder.vars) || {};
    return Object.fromEntries(Object.entries(vars).filter(([variable]) => !Object.hasOwn(own, variable)));
  }

  #importOptions(play: ReadPlay, usage: Usage, from?: ProjectRole): ImportOptions {
    const { vars, varsFiles, hosts } = play.loaded;
    const files = varsFiles.flatMap((entry) => Object.values(entry.files).slice(0, 1)).map((file) => file.vars);
    const shared: Dict = Object.assign({}, vars, ...files, this.#project.extra);
    const settings = settingVariables(this.#project);
    return {
      withModules: this.#options.withModules,
      usage,
      hosts: Object.fromEntries(hosts.map((host) => [host, { ...settings, ...this.#hostVars.get(host), ...shared }])),
      roleNamed: (name) => this.#roles.find(name, play, from)?.name,
      entryVars: (name, values) => this.#entryVars(name, values, play, from),
      pack: (names) => {
        const owners = [play.loaded.directory, ...this.#roles.all.map(({ folder }) => folder.folder)];
        const missing = names.filter((name) => !(name in this.#packed));
        return Object.assign(this.#packed, packModules(missing, this.#options.folder, owners));
      },
    };
  }

  #convertRole(role: ProjectRole, play: ReadPlay, usage: Usage): ImportedRole {
    const known = this.#convertedRoles.get(role);
    if (known !== undefined) return known;
    const { name, ansibleName } = role;
    const file = join(this.#options.into, 'roles', name, 'role.ts');
    const folder = withPlaybookSources(role.folder, role.directory, dirname(file));
    const converted = convertInto(folder, file, this.#importOptions(play, usage, role), (options) =>
      writeRole(folder, ansibleName, options),
    );
    this.#convertedRoles.set(role, converted);
    return converted;
  }
}
