import { writeFileSync } from 'node:fs';
import type { Sha256 } from '@rolecall/protocol';
import { needsAttention } from '@rolecall/protocol/run-diagnostics';
import { readSavedText } from '@rolecall/protocol/saved-text';
import type { Client } from '../client/client.ts';
import type { Context } from '../context.ts';
import { type MadePlan, readPlan } from './plan-run.ts';
import type { SavedPlan } from './saved-plan-file.ts';

/** Saves a plan to a file, so that exactly this plan can be applied later. */
export function savePlan(path: string, { request, run, view, inSource = [] }: MadePlan, digest: Sha256): void {
  // The controller keeps the rest of the request with the plan.
  const { intent, bundle, limit, resumes, simulate } = request;
  const saved: SavedPlan = {
    schema: 'rolecall/saved-plan/1',
    run,
    site: view.created?.site ?? '',
    ...{ intent, bundle, limit, resumes, simulate },
    digest,
    // Earlier releases refuse a file with this field.
    ...(inSource.some(needsAttention) && { diagnostics: inSource.filter(needsAttention) }),
  };
  writeFileSync(path, `${JSON.stringify(saved, null, 2)}\n`, { mode: 0o600 });
}

/** Loads the plan that a saved plan file refers to. Returns undefined if the file is a site instead. */
export async function loadPlan(client: Client, context: Context, path: string): Promise<MadePlan | undefined> {
  const text = textOf(path);
  if (!text.startsWith('{')) return undefined;
  // Imported lazily so that the common case, a site file, does not pay for loading the schema.
  const { parsePlan } = await import('./saved-plan-file.ts');
  const { digest, run, intent, bundle, limit, resumes, simulate, diagnostics = [] } = parsePlan(path, text);
  const made = {
    request: { intent, bundle, limit, resumes, simulate },
    run,
    ...(await readPlan(client, context, run)),
  };
  return { ...made, expects: digest, inSource: diagnostics };
}

/** An unreadable file is treated as a site, so loading the site reports the error. */
function textOf(path: string): string {
  try {
    return readSavedText(path);
  } catch {
    return '';
  }
}
