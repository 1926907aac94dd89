// Builds the site in the working directory. Usage: build-worker SITE PARAMETERS_JSON OUTPUT_FILE PLACEHOLDERS_FILE
// Prints the site's errors, if it has any. None of the site's code runs here.

import { readFileSync, writeFileSync } from 'node:fs';
import { bundleSite } from '@rolecall/compiler/bundle-site';
import { checkTypes } from '@rolecall/compiler/check-types';
import { confineTo } from '@rolecall/compiler/confine';
import { showSource } from '@rolecall/protocol/show-source';

const MAX_FINDINGS = 5;

const [site = '', parameters = '', output = '', placeholders = ''] = process.argv.slice(2);
confineTo(process.cwd(), JSON.parse(readFileSync(placeholders, 'utf8')));
const bundled = await bundleSite(site, JSON.parse(parameters));
const findings = bundled.ok ? await checkTypes(site) : bundled.findings;
for (const { at, message } of findings.slice(0, MAX_FINDINGS))
  process.stdout.write(`${at === null ? '' : `${showSource(at)}: `}${message}\n`);
if (bundled.ok && findings.length === 0) writeFileSync(output, await bundled.content());
