import { join } from 'node:path';
import { codeBlock, type DocComment, renderDocComment } from './doc-comment.ts';
import { type Export, readExports } from './module.ts';
import { resourceFunctionOf } from './resource-function.ts';
import { ESSENTIALS, INTERNAL, SECTIONS, type Section } from './sections.ts';
import { type Member, signatureOf } from './signature.ts';
import { declarationId, supportingTypes } from './supporting-types.ts';

const ENTRY_POINT = join(import.meta.dirname, '../../../../roles/src/index.ts');

const INTRODUCTION = `# SDK reference

Generated from the source of \`@rolecall/roles\` by \`npm run generate\`. To change this page, edit the doc comments.

Sites and roles import everything on this page from \`@rolecall/roles\`, except for the supporting types. Those are not
exported, and each is shown once, under the first export that uses it.`;

/** The documentation of one export. */
interface Entry {
  readonly name: string;
  /** Includes the kind of export, so that `job` and `Job` get different anchors. */
  readonly heading: string;
  readonly blocks: readonly string[];
}

const link = (text: string, heading: string): string => `[${text}](#${heading.toLowerCase().replaceAll(' ', '-')})`;

function docsOf({ name, comment }: Pick<Member, 'name' | 'comment'>): DocComment {
  if (comment === undefined) throw new Error(`The SDK export ${name} has no doc comment. Add one to its declaration.`);
  return renderDocComment(comment);
}

function memberBlocks(member: Member): readonly string[] {
  const { summary, tags } = docsOf(member);
  return [`#### ${member.name}`, summary, codeBlock(member.signature), ...tags];
}

function entryOf(exported: Export, shown: Set<string>): Entry {
  const { name, from, declaration } = exported;
  const { summary, tags } = docsOf(exported);
  const entry = (kind: string, code: string, ...rest: readonly string[]): Entry => ({
    name,
    heading: `${kind} ${name}`,
    blocks: [summary, ...(code === '' ? [] : [codeBlock(code)]), ...tags, ...rest],
  });
  if (declaration === undefined) return entry('namespace', `export { ${name} } from '${from}'`);

  const resource = resourceFunctionOf(declaration);
  if (resource !== undefined)
    return entry('function', resource.signature, `Options: see [${resource.kind}](kinds/${resource.kind}.md).`);

  const { kind, code, members = [] } = signatureOf(declaration);
  const supporting = supportingTypes(
    declaration,
    [code, ...members.map(({ signature }) => signature)].join('\n'),
    shown,
  );
  return entry(
    kind,
    code,
    ...members.flatMap(memberBlocks),
    ...(supporting.length === 0 ? [] : ['Supporting types:', codeBlock(supporting.join('\n\n'))]),
  );
}

function exportsIn(section: Section, exports: readonly Export[]): readonly Export[] {
  const listed = section.names.map((name) => {
    const found = exports.find((exported) => exported.name === name);
    if (found === undefined) throw new Error(`The SDK does not export ${name}. Remove it from SECTIONS.`);
    return found;
  });
  if (!section.hasResourceFunctions) return listed;
  return [...exports.filter(({ declaration }) => declaration && resourceFunctionOf(declaration)), ...listed];
}

function renderSection({ title, introduction }: Section, entries: readonly Entry[]): string {
  return [
    `## ${title}`,
    introduction,
    entries.map(({ name, heading }) => link(`\`${name}\``, heading)).join(',\n'),
    ...entries.flatMap(({ heading, blocks }) => [`### ${heading}`, ...blocks]),
  ].join('\n\n');
}

function renderEssentials(entries: readonly Entry[]): string {
  const rows = Object.entries(ESSENTIALS).flatMap(([name, purpose]) =>
    entries
      .filter((entry) => entry.name === name)
      .map(({ heading }) => `| ${link(`\`${name}\``, heading)} | ${purpose} |`),
  );
  return ['## What most roles need', '', '| Name | Purpose |', '| --- | --- |', ...rows].join('\n');
}

/**
 * Generates the SDK reference. Internal helpers, and deprecated exports and fields, are omitted.
 * @throws Error if an export has no doc comment or is not in any section
 */
export function sdkPage(entryPoint: string = ENTRY_POINT, sections: readonly Section[] = SECTIONS): string {
  const exports = readExports(entryPoint).filter(
    ({ name, comment }) => !INTERNAL.includes(name) && !comment?.includes('@deprecated'),
  );
  const unlisted = exports.filter(
    (exported) => !sections.some((section) => exportsIn(section, exports).includes(exported)),
  );
  if (unlisted.length > 0) {
    const names = unlisted.map(({ name }) => name).join(', ');
    throw new Error(`The SDK reference has no section for ${names}. Add each name to SECTIONS.`);
  }
  const shown = new Set(exports.flatMap(({ declaration }) => (declaration ? [declarationId(declaration)] : [])));
  const contents = sections.map(({ title }) => `- ${link(title, title)}`).join('\n');
  const entries = sections.map((section) => exportsIn(section, exports).map((exported) => entryOf(exported, shown)));
  const bodies = sections.map((section, index) => renderSection(section, entries[index] ?? []));
  return `${[INTRODUCTION, renderEssentials(entries.flat()), '## Contents', contents, ...bodies].join('\n\n')}\n`;
}
