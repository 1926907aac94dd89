import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import type { Host } from '../contract/host.ts';
import type { PlannedWrite } from '../contract/provider.ts';
import { textOf } from '../host/regular-file.ts';
import type { FileParams } from './resource.ts';

/** Warns if keys are written to a file with several sections, in a format that cannot tell them apart. */
export async function sectionWarnings(
  host: Host,
  { params: { path, format }, going, back }: PlannedWrite<FileParams, object>,
): Promise<readonly DiagnosticText[]> {
  if (going || back !== undefined || (format !== 'equals' && format !== 'space')) return [];
  if ((await host.stat(path))?.type !== 'file') return [];
  const headers = (await textOf(host, path))?.match(/^\[\w[^\]\n]*\](?=[ \t\r]*$)/gm) ?? [];
  if (headers.length < 2) return [];
  return [diagnostic('sections_ignored', `the format ${format} ignores [sections], so new keys go into the last one`)];
}
