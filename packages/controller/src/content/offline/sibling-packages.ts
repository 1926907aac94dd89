import type { Stanza } from './packages.ts';

/** Lists the state, name and source package of each package that dpkg knows. */
export const INSTALLED_SOURCES_COMMAND: readonly string[] = [
  'dpkg-query',
  '--show',
  `--showformat=\${db:Status-Status} \${Package} \${source:Package}\n`,
];

/**
 * Returns the other installed packages that are built from the same sources as these. apt upgrades them together, even
 * without a dependency between them (`APT::Get::Upgrade-By-Source-Package`).
 */
export function installedSiblings(stanzas: readonly Stanza[], installed: string): readonly string[] {
  const present = new Set(stanzas.map(({ fields }) => fields.get('Package')));
  const sources = new Set(stanzas.map(({ fields }) => (fields.get('Source') ?? fields.get('Package'))?.split(' ')[0]));
  const names = installed.split('\n').flatMap((line) => {
    const [state, name = '', source = ''] = line.split(' ');
    return state === 'installed' && sources.has(source) && !present.has(name) ? [name] : [];
  });
  return [...new Set(names)].sort();
}
