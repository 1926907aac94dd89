import { existsSync, readdirSync, rmSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import type { Findings, FoundSecret, ImportedProject, Outcome } from '@rolecall/ansible/convert';
import type { SecretName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { quoteIfNeeded } from '@rolecall/protocol/shell-quote';
import { hasController } from '../client/address.ts';
import type { Context } from '../context.ts';
import type { Define } from '../define.ts';
import { pasteable } from '../hints/pasteable.ts';
import { openClient } from '../open.ts';
import { aliasOption } from '../options/aliases.ts';
import { familiesIn, siteFindingLines, siteHooks } from '../playbook/conversion.ts';
import { table } from '../views/table.ts';
import { warn } from '../warn.ts';

interface Options {
  readonly out?: string;
  readonly playbook?: string;
  readonly inventory?: string;
  readonly vaultPasswordFile?: string;
  readonly extraVars?: readonly string[];
  readonly skipTags?: string;
  readonly families: string;
  readonly modules: boolean;
}

/** `controller import ansible FOLDER` */
export const define: Define = (command, context) => {
  const ansible = command
    .command('ansible <directory>')
    .description('convert an Ansible project or role into a site, without changing any hosts')
    .option('-o, --out <directory>', 'output directory (default: rolecall, inside the source directory)')
    .option('--playbook <file>', 'the playbook to convert (default: site.yml or playbook.yml)')
    .option('-i, --inventory <path>', 'the inventory, as for ansible-playbook')
    .option('--vault-password-file <file>', 'the Ansible Vault password file, as for ansible-playbook')
    .option(
      '-e, --extra-vars <values>',
      'extra variables, as for ansible-playbook: NAME=VALUE, JSON or @FILE (repeatable)',
      (values: string, earlier: readonly string[] = []) => [...earlier, values],
    )
    .option('--skip-tags <tags>', 'omit the plays and tasks with these tags, as for ansible-playbook')
    .option('--families <names>', 'the families of your hosts: debian, rhel or debian,rhel', 'debian')
    .option('--no-modules', 'do not fall back to Ansible modules for tasks that have no equivalent resource')
    .action(async (folder: string, options: Options) => {
      const families = familiesIn(options.families);
      const found = statSync(folder, { throwIfNoEntry: false });
      if (found === undefined) throw new ControllerError('usage', `${folder} does not exist`);
      const project = found.isDirectory() ? folder : dirname(folder);
      const into = options.out ?? join(project, 'rolecall');
      if (existsSync(into) && readdirSync(into).length > 0) {
        throw new ControllerError('usage', `${into} is not empty; importing could overwrite your changes`, {
          hint: 'remove the directory, or choose another with --out',
        });
      }
      // Imported lazily because no other command needs it.
      const convert = await import('@rolecall/ansible/convert');
      try {
        if (isRole(project)) {
          if ((options.extraVars ?? options.skipTags) !== undefined)
            throw new ControllerError('usage', '--extra-vars and --skip-tags require a playbook, not a role');
          const role = convert.forFamilies(families, () =>
            convert.importRole(project, basename(resolve(project)), into, { withModules: options.modules }),
          );
          const next = `assign it to hosts in a site, for example ${role.variable}.on(['web-1'], { vars: {} })`;
          const findings = convert.findingsOf([role]);
          await convert.formatImport(into);
          convert.writeReport(into, [role], findings);
          warn(
            context,
            'Ansible',
            findings.warnings.map((text) => diagnostic('ansible_warning', text)),
          );
          context.stdout.write(importSummary([role], findings, shownPath(into, 'role.ts'), next));
          return;
        }
        const playbook = found.isDirectory() ? playbookIn(project, options.playbook) : folder;
        const imported = convert.forFamilies(families, () =>
          convert.importProject({
            folder: resolve(project),
            playbook,
            into,
            inventory: options.inventory && resolve(options.inventory),
            vaultPasswordFile: options.vaultPasswordFile && resolve(options.vaultPasswordFile),
            extraVars: options.extraVars?.map((values) =>
              values.startsWith('@') ? `@${resolve(values.slice(1))}` : values,
            ),
            skipTags: options.skipTags,
            withModules: options.modules,
          }),
        );
        await convert.formatImport(into);
        await storeSecrets(imported.secrets, context).catch((error: unknown) => {
          // The directory was empty, and a repeated import requires that.
          for (const name of readdirSync(into)) rmSync(join(into, name), { recursive: true });
          throw error;
        });
        const findings = { ...imported.findings, failures: convert.trialPlan(into, siteHooks(), families[0]) };
        convert.writeReport(into, imported.roles, findings);
        const site = shownPath(into, 'site.ts');
        const next = pasteable(
          `preview the changes with controller plan ${quoteIfNeeded(site)}${connectionOptions(context, options)}`,
        );
        warn(
          context,
          'Ansible',
          findings.warnings.map((text) => diagnostic('ansible_warning', text)),
        );
        context.stdout.write(importSummary(imported.roles, findings, site, next));
      } catch (error) {
        if (!(error instanceof convert.UnreadableFile)) throw error;
        throw new ControllerError('bad_ansible', error.message, { cause: error });
      }
    });
  aliasOption(ansible, '--into', '--out');
};

/** Returns the relative or the absolute path, whichever is shorter. */
function shownPath(folder: string, file: string): string {
  const path = resolve(folder, file);
  const relativePath = relative(process.cwd(), path);
  return relativePath.length < path.length ? relativePath : path;
}

const isRole = (folder: string): boolean =>
  ['tasks/main.yml', 'tasks/main.yaml'].some((file) => existsSync(join(folder, file)));

const DEFAULT_PLAYBOOKS = ['site.yml', 'site.yaml', 'playbook.yml', 'main.yml'];

function playbookIn(project: string, named: string | undefined): string {
  const found = named ?? DEFAULT_PLAYBOOKS.map((file) => join(project, file)).find(existsSync);
  if (found !== undefined) return found;
  throw new ControllerError('usage', `${DEFAULT_PLAYBOOKS[0]} not found in ${project}`, {
    hint: 'specify the playbook with --playbook',
  });
}

function connectionOptions(context: Context, { inventory }: Options): string {
  if (hasController(context) && context.options.standalone !== true) return '';
  return inventory === undefined ? ' --ssh' : ` --ssh -i ${quoteIfNeeded(inventory)}`;
}

/** Stores vault-encrypted variables as controller secrets, so that they are never written to a file. */
async function storeSecrets(secrets: readonly FoundSecret[], context: Context): Promise<void> {
  if (secrets.length === 0) return;
  await using standalone = hasController(context)
    ? undefined
    : await (await import('../standalone/controller.ts')).startStandalone(context);
  const client = openClient({ ...context, options: { ...context.options, ...standalone?.options } });
  for (const { name, value } of secrets) {
    await client.call('secrets.set', { name: name as SecretName, value: Buffer.from(value).toString('base64') });
  }
  const what = `${secrets.length} encrypted ${secrets.length === 1 ? 'value as a secret' : 'values as secrets'}`;
  const where = standalone === undefined ? 'on the controller' : `in ${standalone.options.data}, for use with --ssh`;
  context.stdout.write(`stored ${what} ${where}\n\n`);
}

const COLUMNS: readonly (readonly [title: string, is: Outcome['is'] | readonly Outcome['is'][]])[] = [
  ['RESOURCES', 'converted'],
  ['TYPESCRIPT', ['language', 'only looks']],
  ['ANSIBLE MODULES', 'by its module'],
  ['HOST TASKS', 'on the host'],
  ['OTHER SYSTEMS', 'other system'],
  ['LEFT', 'left'],
];

/** Summarizes how each role's tasks were converted, and lists the tasks that must be rewritten by hand. */
function importSummary(roles: ImportedProject['roles'], findings: Findings, written: string, next: string): string {
  const rows = roles.map(({ name, outcomes }) => [
    name,
    ...COLUMNS.map(([, is]) => String(outcomes.filter((outcome) => [is].flat().includes(outcome.is)).length)),
  ]);
  const { left, differences, failures = [] } = findings;
  const report = join(dirname(written), 'IMPORT.md');
  const shown = differences.slice(0, MAX_DIFFERENCES).map(({ role, at, what }) => `  ${role} ${at}: ${what}\n`);
  const usesPacks = roles.some(({ outcomes }) =>
    outcomes.some(({ is }) => is === 'by its module' || is === 'on the host'),
  );
  const hidden = differences.length - shown.length;
  const end =
    left.length === 0
      ? `wrote ${written}; next: ${next}\n`
      : `wrote ${written}. These tasks were not converted; rewrite or remove them before you apply:\n${left.map(({ role, at, what }) => `  ${role} ${at}  ${what}\n`).join('')}`;
  return [
    `${table(['ROLE', ...COLUMNS.map(([title]) => title)], rows)}\n${templateSummary(roles)}`,
    shown.length === 0
      ? ''
      : `These behave differently than in Ansible:\n${shown.join('')}${hidden === 0 ? '' : `  and ${hidden} more\n`}\n`,
    usesPacks ? `${PACKS_NOTE}\n` : '',
    `Read ${report} before the first apply.\n`,
    end,
    failures.length === 0
      ? ''
      : `A plan with made-up facts fails. Unless your hosts' facts avoid these errors, fix them first:\n${siteFindingLines(failures)}`,
  ].join('');
}

const MAX_DIFFERENCES = 20;

const PACKS_NOTE =
  'Ansible modules and host tasks need the package python3 on the hosts. An admin must run the first plan, which trusts their packs.';

/** Summarizes whether the templates render the same as with the user's own Ansible. */
function templateSummary(roles: ImportedProject['roles']): string {
  const all = roles.flatMap(({ templates }) => templates ?? []);
  const sum = (select: (one: (typeof all)[number]) => number) =>
    all.reduce((total, counts) => total + select(counts), 0);
  const [same, unknown, differing] = [
    sum((counts) => counts.same),
    sum((counts) => counts.unknown),
    sum((counts) => counts.differing.size),
  ];
  if (same + unknown + differing === 0) return '';
  const parts = [
    `${same} render the same as in Ansible`,
    ...(unknown === 0 ? [] : [`${unknown} could not be compared, for example because they use a loop item`]),
    ...(differing === 0 ? [] : [`${differing} would render differently and were not converted`]),
  ];
  return `Templates: ${parts.join('; ')}.\n\n`;
}
