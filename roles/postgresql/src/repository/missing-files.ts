import type { Context } from './access.ts';
import { pgBackRest } from './pgbackrest.ts';

/** Returns a file that the backup needs and the repository lacks. pgBackRest builds on a backup without checking this. */
export async function findMissingFile(context: Context, label: string): Promise<string | undefined> {
  const directory = `backup/${context.settings.stanza}`;
  const manifest = await pgBackRest(context, 'repo-get', `${directory}/${label}/backup.manifest`);
  const section = manifest.split('\n\n').find((text) => text.startsWith('[target:file]\n'));
  if (section === undefined) return `${label}/backup.manifest`;
  const files = [...section.matchAll(/^(.+?)=(\{.*\})$/gm)].flatMap(([, name, json = '']) => {
    const { size, reference = label }: { size: number; reference?: string } = JSON.parse(json);
    return size > 0 ? [{ name: `${name}.zst`, reference }] : [];
  });
  for (const [reference, needed] of Map.groupBy(files, (file) => file.reference)) {
    const stored = new Set(
      (await pgBackRest(context, '--recurse', 'repo-ls', `${directory}/${reference}`)).split('\n'),
    );
    const missing = needed.find(({ name }) => !stored.has(name));
    if (missing !== undefined) return `${reference}/${missing.name}`;
  }
  return undefined;
}
