/** Rows of space-separated names, and what to write instead of them. */
type Advice = readonly (readonly [names: string, advice: string])[];

const COMMAND = "command('build', { argv: ['make', 'install'] })";
const FROM_FILE = "content: fileText('./app.conf')";
const FROM_TEMPLATE = "content: template('./app.conf', { port })";

/** `OWNER.OPTION=VALUE` takes precedence over `OWNER.OPTION`, and that over `OPTION`. An owner is a kind or a function. */
const OPTIONS: Advice = [
  ['package.state=absent package.state=removed', 'Write `absent: true`'],
  ['package.state=latest', 'Write `newest: true`'],
  ['package.state', 'Leave it out to install the package, or write `absent: true` or `newest: true`'],
  ['package.update_cache package.cache_valid_time', 'Leave it out: the package lists are refreshed when needed'],
  ['package.install_recommends', 'Use `recommends`'],
  ['service.state=stopped', 'Write `running: false`'],
  ['service.state=restarted', 'List the resources that restart it: `restartOn: [config]`'],
  ['service.state=reloaded', 'List the resources that reload it: `reloadOn: [config]`'],
  ['service.state', 'Write `running: true`'],
  ['service.daemon_reload', 'Leave it out: unit() reloads systemd'],
  ['file.state=directory', 'Use directory(PATH)'],
  ['file.state=link', 'Use link(PATH, { target })'],
  ['file.state=touch', "Write `seed: ''` to create an empty file"],
  ['file.state=absent directory.state=absent link.state=absent', 'Use absent(PATH)'],
  [
    'state',
    "Leave it out: a declared resource is present. To remove one with its data, apply it with `remove: 'always'`, then delete it from the role",
  ],
  ['file.src file.template unit.src guardedFile.src sudoers.src', `Write \`${FROM_FILE}\` or \`${FROM_TEMPLATE}\``],
  ['file.line file.regexp', 'Write `lines: [{ line, match }]`, or use `keys` for settings'],
  ['link.src', 'Use `target`'],
  ['mount.src', 'Use `source`'],
  ['mount.fstype filesystem.fstype', 'Use `type`'],
  ['git.repo', 'Use `repository`'],
  ['git.version', 'Use `ref`'],
  ['cron.job', 'Use `command`'],
  ['cron.minute cron.hour cron.day cron.month cron.weekday', "Use `schedule`, as in `schedule: '17 3 * * *'`"],
  [
    'command.cmd command.command command.shell',
    "Write `argv: ['make', 'install']`, or `argv: ['sh', '-c', '…']` for a shell",
  ],
  ['command.chdir', 'Use `directory`'],
  ['command.become_user git.become_user', 'Use `user`'],
  ['command.changed_when', 'Use `unless`, `creates` or `changesNothing: true`'],
  ['command.ignore_errors command.failed_when', "Handle the failure in the command: `['sh', '-c', '… || true']`"],
  ['dest path name', 'Pass it as the first argument'],
  [
    'notify defineRole.handlers',
    "Name the resource in the service that reacts to it: service('nginx', { restartOn: [config] })",
  ],
  ['when', "Write `...(condition ? [resource] : [])`, or test on the host with `onlyIf: ['test', '-e', PATH]`"],
  ['loop with_items', 'Declare one resource for each item, as in `...names.map((name) => pkg(name))`'],
  ['register', "Read the host's state with ask.command() in the role's `observe`"],
  ['tags', "Tag the whole role: role.on(hosts, params, { tags: ['web'] })"],
  ['become on.become defineRole.become defineSite.become', 'Leave it out: resources are applied as root'],
  ['on.serial defineSite.serial', 'Use `rollout`'],
  ['defineRole.tasks', "Write `resources: () => [pkg('nginx')]`"],
  ['defineRole.vars defineRole.defaults', 'Write `params: z.object({ port: z.number().default(80) })`'],
  [
    'defineSite.roles defineSite.tasks defineRole.hosts',
    "Apply roles in the site: `use: () => { web.on(['web-1']); }`",
  ],
  ['defineSite.vars', 'Pass values to each role: web.on(hosts, { port: 80 })'],
  [
    'defineSite.ansible_host',
    'Leave it out: an enrolled host connects to the controller. `address` is where other hosts reach it',
  ],
  ['defineSite.groups', "Give each host labels, as in `labels: { tier: 'web' }`"],
];

const MODULES: Advice = [
  ['apt yum dnf package', "pkg('nginx')"],
  ['copy', `file('/etc/app.conf', { ${FROM_FILE} })`],
  ['template', `file('/etc/app.conf', { ${FROM_TEMPLATE} })`],
  ['lineinfile', 'file(PATH, { lines: [{ line, match }] })'],
  ['blockinfile', 'file(PATH, { blocks })'],
  ['shell raw script', COMMAND],
  ['systemd systemd_service', "service('nginx', { enabled: true, running: true })"],
  ['get_url unarchive', 'artifact(PATH, { url, version })'],
  ['pip', 'pythonEnv(PATH, { packages })'],
  ['wait_for', 'wait(NAME, { port })'],
  ['ufw iptables firewalld', 'firewall(NAME, { ingress })'],
];

const lookUp = (table: Advice, name: string): string | undefined =>
  table.find(([names]) => names.split(' ').includes(name))?.[1];

/** Returns what to write instead of an Ansible argument or keyword. Rows without an owner apply only to resources. */
export const optionAdvice = (owner: string, option: string, value: string, isResource: boolean): string | undefined =>
  lookUp(OPTIONS, `${owner}.${option}=${value}`) ??
  lookUp(OPTIONS, `${owner}.${option}`) ??
  (isResource ? lookUp(OPTIONS, option) : undefined);

/** Returns a call that replaces an Ansible module. */
export const moduleReplacement = (name: string): string | undefined => lookUp(MODULES, name);
