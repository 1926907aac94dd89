import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { kinds } from '@rolecall/resources';
import { referencePage } from '@rolecall/resources/reference';

type KindDescription = Parameters<typeof referencePage>[0];
type Page = readonly [path: string, text: string];

const ROLES = join(import.meta.dirname, '../../../../roles');
const ROLE_KIND_PATH = /^[^/]+\/src\/kinds\/[^/]+\/resource\.ts$/;

/** Generates a page for each resource kind: the built-in kinds, and those provided by roles in this repository. */
export async function kindPages(): Promise<readonly Page[]> {
  const found = readdirSync(ROLES, { recursive: true, encoding: 'utf8' }).filter((file) => ROLE_KIND_PATH.test(file));
  const roleKinds = await Promise.all(
    found.sort().map(async (file) => kindFromModule(await import(join(ROLES, file)), file)),
  );
  return [...Object.values(kinds).map(pageOf), ...roleKinds.map(pageOf)];
}

const pageOf = (kind: KindDescription): Page => [`kinds/${kind.kind}.md`, referencePage(kind)];

/** Returns the kind that a role's module defines, with a note that it comes from that role and is not built in. */
function kindFromModule(module: object, file: string): KindDescription {
  const kind = Object.values(module).find(
    (value): value is KindDescription => 'params' in value && 'provider' in value,
  );
  if (kind === undefined) throw new Error(`roles/${file} defines no kind`);
  const originNote = `Provided by the ${file.split('/')[0]} role, in a pack that an admin must trust. See [Custom kinds](../../how-to/roles/custom-kinds.md).`;
  return { ...kind, notes: [originNote, ...(kind.notes ?? [])] };
}
