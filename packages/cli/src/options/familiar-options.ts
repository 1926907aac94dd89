/** Options from Ansible, Terraform and kubectl, each with a hint about its equivalent in Rolecall. */
const FAMILIAR: Readonly<Record<string, string>> = {
  '-i --inventory --inventory-file': 'hosts are declared in the site; use --limit to select some of them',
  '-u --user --remote-user -b --become --become-user --become-method -K --ask-become-pass -k --ask-pass --private-key --key-file -c --connection --ssh-common-args':
    'agents run as root on their hosts, so no login or password is needed',
  '-C --check --dry-run --diff-only -refresh --refresh': 'use controller plan to preview changes without making them',
  '-e --extra-vars -var --var -var-file --var-file --set-string --values':
    'set site parameters with --set NAME=VALUE or --env FILE',
  '-target --target': 'use --tags to select role uses, and --limit to select hosts',
  '-l --selector --hosts --host --nodes':
    "use --limit to select hosts; hosts, run and query take them as the first argument: controller hosts 'web*'",
  '-auto-approve --auto-approve --assume-yes -input --input': 'use --yes to skip the confirmation prompt',
  '-f --forks -parallelism --parallelism --serial':
    'all hosts run in parallel, as far as their clusters allow; use --batch to change only some at a time',
  '--filename -chdir --chdir --project-dir': 'pass the file or directory of the site as an argument',
  '--syntax-check': 'use controller validate to check a site for errors',
  '--list-tasks --list-hosts': 'use controller plan to list the changes on each host',
  '--list-tags': 'use controller graph to list the role uses that --tags can select',
  '--start-at-task': 'to resume a failed run, pass its ID to --resume',
  '--vault-id --vault-password-file --ask-vault-pass --ask-vault-password':
    'secrets are stored on the controller; see controller secrets',
  '-m --module-name --module-path -a --args':
    'use controller run to run a command on hosts, for example: controller run all -- uptime',
  '-refresh-only --refresh-only': 'use controller drift --now to detect changes on hosts',
  '-destroy --destroy --prune':
    'use controller destroy to remove a site; apply removes resources that are no longer declared',
  '-replace --replace': 'use controller replace to replace a lost cluster member',
  '-state --state -backend-config -lock -lock-timeout --lock -reconfigure -upgrade -migrate-state':
    'the controller stores and locks the state automatically',
  '-no-color --no-color': 'set NO_COLOR=1 to disable colours',
  '-o --output': 'use --json for JSON output',
  '-v --verbose': 'use it after plan, apply or runs show; for the version, run controller --version',
  '-w': 'use --watch to print the result again whenever it changes',
};

/** The hints, keyed by individual option name. */
export const familiarOptions: ReadonlyMap<string, string> = new Map(
  Object.entries(FAMILIAR).flatMap(([names, hint]) => names.split(' ').map((name) => [name, hint] as const)),
);

/** Returns the hint for another tool's option, or undefined if the option is not recognized. */
export const familiarOption = (option: string): string | undefined => familiarOptions.get(option);
