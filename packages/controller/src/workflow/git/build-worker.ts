// Builds the site in the working directory. Usage: build-worker SITE PARAMETERS_JSON OUTPUT_FILE PLACEHOLDERS_FILE
// Prints the site's errors, if it has any, or else writes the bundle and prints its warnings.
// None of the site's code runs here.

import { readFileSync, writeFileSync } from 'node:fs';
import { bundleSite } from '@rolecall/compiler/bundle-site';
import { checkSource } from '@rolecall/compiler/check-types';
import { confineTo } from '@rolecall/compiler/confine';
import type { Finding } from '@rolecall/protocol';
import { diagnostic, formatDiagnostic } from '@rolecall/protocol/diagnostic';
import { showSource } from '@rolecall/protocol/show-source';
import type { SourceWarning } from '@rolecall/protocol/source-warning';

const MAX_FINDINGS = 5;
const MAX_WARNINGS = 20;
const MAX_WARNING_LENGTH = 1000;

const textOf = ({ at, message }: Finding): string => `${at === null ? '' : `${showSource(at)}: `}${message}`;

const warningLine = (warning: SourceWarning): string =>
  formatDiagnostic({ ...warning, message: textOf(warning).slice(0, MAX_WARNING_LENGTH) }).replaceAll('\n', ' ');

const [site = '', parameters = '', output = '', placeholders = ''] = process.argv.slice(2);
confineTo(process.cwd(), JSON.parse(readFileSync(placeholders, 'utf8')));
const bundled = await bundleSite(site, JSON.parse(parameters));
const { findings, warnings } = bundled.ok ? await checkSource(site) : { ...bundled, warnings: [] };
for (const finding of findings.slice(0, MAX_FINDINGS)) process.stdout.write(`${textOf(finding)}\n`);
if (bundled.ok && findings.length === 0) {
  writeFileSync(output, await bundled.content());
  const lines = [...bundled.hints, ...warnings].map(warningLine);
  const omitted = lines.splice(MAX_WARNINGS).length;
  if (omitted > 0)
    lines.push(diagnostic('more_warnings', `${omitted} more warnings`, 'validate the site in a checkout to see them'));
  process.stdout.write(lines.join('\n'));
}
