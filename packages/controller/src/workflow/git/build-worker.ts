// Builds the site in the working directory. Usage: build-worker SITE PARAMETERS_JSON OUTPUT_FILE
// Prints the site's errors, if it has any. None of the site's code runs here.

import { writeFileSync } from 'node:fs';
import { bundleSite } from '@rolecall/compiler/bundle-site';
import { checkTypes } from '@rolecall/compiler/check-types';
import { confineTo } from '@rolecall/compiler/confine';
import { showSource } from '@rolecall/protocol/show-source';

const MAX_FINDINGS = 5;

const [site = '', parameters = '', output = ''] = process.argv.slice(2);
confineTo(process.cwd());
const bundled = await bundleSite(site, JSON.parse(parameters));
const findings = bundled.ok ? await checkTypes(site) : bundled.findings;
for (const { at, message } of findings.slice(0, MAX_FINDINGS))
  process.stdout.write(`${at === null ? '' : `${showSource(at)}: `}${message}\n`);
if (bundled.ok && findings.length === 0) writeFileSync(output, await bundled.content());
