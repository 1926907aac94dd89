import { dirname, join, relative, resolve } from 'node:path';
import {
  convertProject,
  type Finding,
  findingAt,
  forFamilies,
  type ImportedProject,
  judgeFindings,
  loadProject,
} from '@rolecall/ansible/convert';
import { bundleSite } from '@rolecall/compiler/bundle-site';
import { checkTypes } from '@rolecall/compiler/check-types';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { ResolverOptions } from '../ansible/host-resolver.ts';
import { selectionArguments } from './arguments.ts';
import { fingerprint, writeToCache } from './cache.ts';
import { familiesIn } from './conversion.ts';
import { type EnrolledNames, findEnrolledNames, targetsOf } from './enrolled-names.ts';
import { withLoginUser } from './login-users.ts';
import type { PlaybookOptions } from './options.ts';
import { projectNameOf } from './project.ts';

export interface ConvertedPlaybook extends ImportedProject {
  readonly site: string;
  readonly enrolled: EnrolledNames;
  readonly inventories: readonly string[];
  /** The differences and errors that keep the playbook from running. */
  readonly reasons: readonly Finding[];
  readonly warnings: ReturnType<typeof judgeFindings<Finding>>['warnings'];
}

/** @throws UnreadableFile */
export async function convertPlaybook(
  playbook: string,
  options: PlaybookOptions,
  vaultIds: readonly string[],
  list: ResolverOptions['list'],
  hostTasks: readonly string[] = [],
): Promise<ConvertedPlaybook> {
  const call = {
    folder: relative('.', playbook).startsWith('..') ? dirname(resolve(playbook)) : process.cwd(),
    playbook,
    vaultIds,
    vaultPasswordFile: options.vaultPasswordFile && resolve(options.vaultPasswordFile),
    direct: {
      name: projectNameOf(playbook),
      args: selectionArguments(options),
      fingerprint,
      hostTasks,
      connection: options.local ? 'local' : 'rolecall',
      logsIn: Boolean(options.ssh),
    },
  };
  const loaded = withLoginUser(loadProject(call), options);
  if (loaded.hosts.length === 0 && loaded.plays.some(({ hosts }) => hosts.length === 0))
    throw new ControllerError('usage', 'the inventory has no hosts', { hint: 'name one with -i, or in ansible.cfg' });
  const targets = options.ssh || options.local ? [] : targetsOf(loaded, options);
  const enrolled = await findEnrolledNames(targets, { list, matchNames: options.matchNames });
  // The tags of ansible.cfg are part of `loaded.tags`.
  const project = {
    ...loaded,
    enrolledNames: enrolled.names,
    settings: loaded.settings.filter(({ name }) => name !== 'TAGS_RUN'),
  };
  const { directory, result } = writeToCache((into) =>
    forFamilies(familiesIn(options.families), () => convertProject(project, { ...call, into, withModules: true })),
  );
  const site = join(directory, 'site.ts');
  const { reasons, warnings } = judgeFindings(
    result.findings,
    project.plays.some(({ hosts }) => hosts.length > 1),
  );
  // An unconverted task is a type error by design.
  const errors = result.findings.left.length > 0 || result.hosts.size === 0 ? [] : await compileErrors(site);
  return { ...result, site, enrolled, inventories: project.inventories, reasons: [...reasons, ...errors], warnings };
}

async function compileErrors(site: string): Promise<readonly Finding[]> {
  const [bundled, types] = await Promise.all([bundleSite(site), checkTypes(site)]);
  return [...types, ...(bundled.ok ? [] : bundled.findings)].map(({ message, at }) => findingAt(message, at));
}
