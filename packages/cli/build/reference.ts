import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { API_COMMENTS, apiComments } from './reference/api-comments.ts';
import { commandPage } from './reference/commands.ts';
import { diagnosticsPage } from './reference/diagnostics.ts';
import { kindPages } from './reference/kinds.ts';
import { manPage } from './reference/man-page.ts';
import { messagePage } from './reference/messages.ts';
import { sdkPage } from './reference/sdk/page.ts';

const REFERENCE_DIR = join(import.meta.dirname, '../../../docs/reference');

/** Path of the generated man page. Packages install it from here. */
export const MAN_PAGE = join(import.meta.dirname, '../../controller/man/controller.1');

/** Generates all reference pages, keyed by path relative to docs/reference. */
export const referencePages = async (): Promise<ReadonlyMap<string, string>> =>
  new Map([
    ['messages.md', messagePage()],
    ['commands.md', await commandPage()],
    ['diagnostics.md', diagnosticsPage()],
    ['sdk.md', sdkPage()],
    ...(await kindPages()),
  ]);

if (import.meta.main) {
  writeFileSync(API_COMMENTS, await apiComments());
  mkdirSync(join(MAN_PAGE, '..'), { recursive: true });
  writeFileSync(MAN_PAGE, await manPage());
  for (const [path, text] of await referencePages()) {
    mkdirSync(join(REFERENCE_DIR, path, '..'), { recursive: true });
    writeFileSync(join(REFERENCE_DIR, path), text);
  }
}
