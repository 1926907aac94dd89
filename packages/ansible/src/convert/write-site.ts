import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import type { PlaySteps } from '../parts.ts';
import { Code, type Entries } from './code.ts';
import { dataCode, key, literal, SourceCode, writeData } from './expression.ts';
import type { LoadedProject } from './load-project.ts';
import type { Finding } from './report.ts';
import { roleNameOf, variableOf } from './role-names.ts';
import type { PlayRollout } from './rollout.ts';
import { playVariable } from './write-play.ts';

export interface SiteInput {
  readonly name: string;
  readonly groups: LoadedProject['groups'];
  /** Maps inventory host names to Rolecall host names, in the order of the inventory. */
  readonly names: ReadonlyMap<string, string>;
  readonly usesSecrets: boolean;
  /** Restricts the site to these hosts of the inventory. */
  readonly only?: readonly string[];
  /** The tags of each play. */
  readonly tags: readonly (readonly string[])[];
  /** Unconverted settings and plays, which keep the whole site from running. */
  readonly left: readonly Finding[];
  readonly plays: readonly {
    readonly name: string;
    readonly at: string;
    readonly pattern: string;
    readonly rollout: PlayRollout | undefined;
    readonly steps: PlaySteps | undefined;
    readonly hosts: readonly string[];
    /** The hosts that run none of its tasks, but whose facts it reads. */
    readonly others: readonly string[];
  }[];
}

/** The suffix keeps a playbook from replacing a site that was imported from it, or written by hand. */
export const directSiteName = (project: string): string => `${project}-playbooks`;

const MAX_LIMIT_LENGTH = 1000;

/** Returns the limit that selects the hosts of a direct run. A long list is replaced by a label that they all have. */
export function limitFor(hosts: readonly string[]): string {
  const list = hosts.join(',');
  if (list.length <= MAX_LIMIT_LENGTH && hosts.every((host) => /^[a-z]/.test(host))) return list;
  return `playbook-hosts=h${createHash('sha256').update(list).digest('hex').slice(0, 12)}`;
}

function selectedHosts(hosts: readonly string[]): Record<string, SourceCode> {
  const [label = '', value] = limitFor(hosts).split('=');
  const labels = dataCode(value === undefined ? {} : { [label]: value });
  return Object.fromEntries(
    hosts.map((host) => [host, new SourceCode(`{ ...hosts[${literal(host)}], labels: ${labels} }`)]),
  );
}

/** Generates site.ts, which applies the plays one after another. */
export function writeSite(input: SiteInput): string {
  const { name, left, plays, usesSecrets } = input;
  const body = new Code(2);
  if (plays.length > 0) body.line(`const inventory = variables(${usesSecrets ? 'secret' : ''});`);
  const needsKey = plays.some(sharesResults);
  if (needsKey) body.line(`const resultsKey = secret(${literal(`${roleNameOf(name)}/results`)}, { generate: 32 });`);
  for (const index of plays.keys()) writeUse(body, index, input);
  // These come last, because TypeScript reports spurious errors in code after a call that never returns.
  for (const { at, what } of left) body.line(`todo(${literal(`${at}: ${what}`)});`);
  const imported = [
    ...(body.text().includes('(groups') ? ['groups'] : []),
    'hosts',
    ...(plays.length > 0 ? ['variables'] : []),
  ];
  const code = new Code();
  if (left.length > 0) code.line("import { todo } from '@rolecall/ansible';");
  code.line("import { defineSite } from '@rolecall/roles';");
  code.line(`import { ${imported.join(', ')} } from './inventory.ts';`);
  for (const play of plays) code.line(`import { ${playVariable(play.name)} } from './plays/${play.name}/play.ts';`);
  code.line('');
  const properties = (): void => {
    code.line(`name: ${literal(roleNameOf(name))},`);
    if (input.only === undefined) code.line('hosts,');
    else writeData(code, 'hosts: ', selectedHosts(input.only), ',');
    code.block(`use: (${usesSecrets || needsKey ? '{ secret }' : ''}) => {`, () => code.lines(body.text()), '},');
  };
  code.block('export default defineSite({', properties, '});');
  return code.text();
}

const sharesResults = ({ steps }: SiteInput['plays'][number]): boolean =>
  steps?.parts.some(({ shares }) => shares !== undefined) === true;

const useOf = (play: string): string => variableOf(`${play} done`);

function writeUse(code: Code, index: number, { plays, groups, names, tags }: SiteInput): void {
  const [previous, play, next] = [plays[index - 1], plays[index], plays[index + 1]];
  if (play === undefined) return;
  const hosts = play.hosts.map((host) => names.get(host) ?? host);
  const isGroup = groups.some((group) => group.name === play.pattern && isDeepStrictEqual(group.hosts, play.hosts));
  const members = new Set(play.hosts);
  const isInOrder = isDeepStrictEqual(
    groups.find(({ name }) => name === 'all')?.hosts.filter((host) => members.has(host)),
    play.hosts,
  );
  code.gap();
  code.line(`// ${play.at}, hosts: ${play.pattern}`);
  let list = isGroup
    ? `groups${key(play.pattern) === play.pattern ? `.${play.pattern}` : `[${literal(play.pattern)}]`}`
    : dataCode(hosts);
  if (!isGroup && hosts.length > 2) {
    list = variableOf(`${play.name} hosts`);
    writeData(code, `const ${list} = `, hosts, ';');
  }
  const { rollout } = play;
  const options: Entries = [
    ...(previous === undefined ? [] : [['after', `[${useOf(previous.name)}]`] as const]),
    ...(tags[index]?.length ? [['tags', dataCode(tags[index])] as const] : []),
    ...(rollout === undefined ? [] : [['rollout', dataCode(rollout)] as const]),
  ];
  const others = play.others.length > 0 && dataCode(play.others.map((host) => names.get(host)));
  const more = [
    ...(isInOrder ? [] : [`order: ${list}`]),
    ...(others ? [`delegates: ${others}`] : []),
    ...(sharesResults(play) ? ['resultsKey'] : []),
  ];
  const parameters = more.length === 0 ? 'inventory' : `{ ...inventory, ${more.join(', ')} }`;
  code.call(`${next === undefined ? '' : `const ${useOf(play.name)} = `}${playVariable(play.name)}.on`, [
    others ? `[...${list}, ...${others}]` : list,
    parameters,
    ...(options.length === 0 ? [] : [options]),
  ]);
}
