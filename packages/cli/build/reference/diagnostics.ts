import { acceptanceOf, EXPLANATIONS, type Explanation, manualFile } from '../../src/views/code-explanations.ts';

const INTRODUCTION = `# Errors, warnings and notes

Generated from the tables in \`packages/protocol/src/codes\` by \`npm run generate\`. \`controller explain\` prints the same
text for one code. A released code keeps its meaning.

| Severity | Effect |
| --- | --- |
| Error | The request is refused, or the work fails. A site cannot accept it. |
| Warning | The work continues, but you should decide or act. \`--fail-on-warning\` fails on it, unless the site accepts it. |
| Note | There is nothing to decide. Only \`--diff\` shows it. |

A site accepts a warning with \`${acceptanceOf('CODE')}\`. Add \`subject\` to accept it for one
use or resource only. Most preflight codes are both: their error becomes a warning under \`--skip-preflight\`. Accepting
such a code has no effect on the error.

A code with a dot, such as \`shop.no_replica\`, belongs to one of your own roles. A code such as \`EACCES\` comes from the
host's operating system.
`;

const LABELS = { error: 'Error', warning: 'Warning', note: 'Note' };

/** Outside code spans, Markdown would take these characters for HTML or emphasis. */
const escaped = (text: string): string =>
  text.replace(/`[^`]*`|[<*]/g, (part) => (part.length > 1 ? part : `\\${part}`));

/** A code that has the same entry at two severities is described once. */
function section(code: string, explanations: readonly Explanation[]): string {
  const texts = Map.groupBy(explanations, ({ meaning, hint, manual }) => {
    const link = manual === null ? '' : ` ([more](../${manualFile(manual)}))`;
    return `${escaped(meaning)}\n\nWhat to do: ${escaped(hint)}${link}\n`;
  });
  const parts = [...texts].map(([text, group]) => {
    const severities = group.map(({ severity }, i) => (i === 0 ? LABELS[severity] : severity));
    return `**${severities.join(' or ')}.** ${text}`;
  });
  return [`## \`${code}\`\n`, ...parts].join('\n');
}

/** Generates the page that explains every code. Each code is the anchor of its section. */
export const diagnosticsPage = (): string =>
  [
    INTRODUCTION,
    ...[...Map.groupBy(EXPLANATIONS, ({ code }) => code)].map(([code, group]) => section(code, group)),
  ].join('\n');
